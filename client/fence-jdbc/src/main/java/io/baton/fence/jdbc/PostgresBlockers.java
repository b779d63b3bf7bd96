package io.baton.fence.jdbc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Finds the sessions that block a resource's fence in {@code pg_locks}, which every user may read.
 *
 * <p>A session's epoch can be proven in two ways. A session that holds the fence key has published
 * its epoch (see {@link PostgresLocks}). A session that has locked the row itself, as plain SQL
 * clients do, works under the row's epoch; the row's {@code xmax} identifies it.
 */
final class PostgresBlockers {
  private static final String SESSIONS =
      "WITH k AS (SELECT * FROM "
          + PostgresLocks.KEYS
          + """
          ),
          fence_row AS (
            SELECT f.epoch, f.xmax AS locker,
              CASE WHEN mxid_age(f.xmax) BETWEEN 1 AND mxid_age(c.relminmxid)
                THEN ARRAY(SELECT m.xid FROM pg_get_multixact_members(f.xmax) m) END AS lockers
            FROM baton_fence f JOIN k USING (resource) JOIN pg_class c ON c.oid = f.tableoid),
          l AS (
            SELECT *, (classid::bigint << 32) | objid::bigint AS key,
              relation = 'baton_fence'::regclass AS on_table,
              granted AND mode = 'ExclusiveLock' AS owned
            FROM pg_locks
            WHERE pid <> pg_backend_pid() AND (database IS NULL
              OR database = (SELECT oid FROM pg_database WHERE datname = current_database()))),
          s AS (
            SELECT pid, virtualtransaction, max(r.epoch) AS row_epoch,
              bool_or(locktype = 'advisory' AND objsubid = 1 AND key = k.fence) AS fence_key,
              bool_or(locktype = 'advisory' AND objsubid = 1 AND key = k.legacy AND owned)
                AS old_claim,
              max(objid::bigint) FILTER (WHERE locktype = 'advisory' AND objsubid = 2
                AND classid::bigint = (k.fence >> 32) & 4294967295) << 32
              | max(objid::bigint) FILTER (WHERE locktype = 'advisory' AND objsubid = 2
                AND classid::bigint = k.fence & 4294967295) AS epoch,
              bool_or(on_table AND mode = 'RowShareLock') AS locks_rows,
              bool_or(on_table AND mode = 'RowExclusiveLock') AS writes_rows,
              bool_or(owned AND transactionid = r.locker) AS is_locker,
              bool_or(owned AND transactionid = ANY (r.lockers)) AS among_lockers
            FROM l CROSS JOIN k LEFT JOIN fence_row r ON true
            GROUP BY pid, virtualtransaction)
          SELECT s.*, concat_ws(', ', 'user ' || a.usename,
            nullif(a.application_name, ''), host(a.client_addr), a.state) AS details
          FROM s LEFT JOIN pg_stat_activity a USING (pid)
          WHERE fence_key OR old_claim OR (locks_rows OR writes_rows) AND (is_locker OR among_lockers)
          ORDER BY pid
          """;

  /**
   * One session's locks.
   *
   * @param published the epoch of a session that holds or awaits the fence key
   * @param rowEpoch the row's epoch, if the session's locks on the table are those of a fenced
   *     transaction or of a claim in plain SQL, and not those of a manual UPDATE
   * @param locker whether the row's xmax, read as a transaction id, is this session's
   * @param amongLockers whether the row's xmax, read as a multixact id, includes this session
   */
  private record Session(
      long pid,
      String transaction,
      String details,
      OptionalLong published,
      OptionalLong rowEpoch,
      boolean locker,
      boolean amongLockers) {}

  private PostgresBlockers() {}

  static List<Blocker> find(Sql sql, FenceToken token) throws SQLException {
    List<Session> sessions =
        sql.list(SESSIONS, PostgresBlockers::session, token.resource(), token.epoch());
    // SQL cannot determine whether xmax is a transaction id or a multixact id. If both
    // interpretations match a session, one of the matches is a coincidence.
    boolean ambiguous =
        sessions.stream().anyMatch(s -> s.locker() && !s.amongLockers())
            && sessions.stream().anyMatch(Session::amongLockers);
    List<Blocker> blockers = new ArrayList<>();
    for (Session session : sessions) {
      OptionalLong epoch = session.published();
      if (epoch.isEmpty() && !ambiguous && (session.locker() || session.amongLockers())) {
        epoch = session.rowEpoch();
      }
      blockers.add(new Blocker(session.pid(), session.transaction(), epoch, session.details()));
    }
    return blockers;
  }

  private static Session session(ResultSet row) throws SQLException {
    boolean fencedByRow =
        row.getBoolean("writes_rows") ? row.getBoolean("old_claim") : row.getBoolean("locks_rows");
    return new Session(
        row.getLong("pid"),
        row.getString("virtualtransaction"),
        row.getString("details"),
        row.getBoolean("fence_key") ? optional(row, "epoch") : OptionalLong.empty(),
        fencedByRow ? optional(row, "row_epoch") : OptionalLong.empty(),
        row.getBoolean("is_locker"),
        row.getBoolean("among_lockers"));
  }

  private static OptionalLong optional(ResultSet row, String column) throws SQLException {
    long value = row.getLong(column);
    return row.wasNull() ? OptionalLong.empty() : OptionalLong.of(value);
  }
}
