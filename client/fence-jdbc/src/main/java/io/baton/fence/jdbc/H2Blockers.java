package io.baton.fence.jdbc;

import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** Finds the one session that holds a resource's row in H2. */
final class H2Blockers {
  /**
   * How long a probe waits for a key. This is long enough that another session's probe of the same
   * key is not mistaken for a marker.
   */
  private static final long PROBE_MILLIS = 50;

  private static final String PROBE = Sql.INSERT_ROW + ", (?, -1, '')";
  private static final Lock PROBING = new ReentrantLock();

  /** Selects the sessions with uncommitted changes. H2 counts a row lock as such a change. */
  private static final String SESSIONS =
      "SELECT session_id, CONCAT('user ', user_name, ', ', session_state)"
          + " FROM information_schema.sessions"
          + " WHERE session_id <> SESSION_ID() AND contains_uncommitted";

  private record Session(long id, String details) {}

  private H2Blockers() {}

  static List<Blocker> find(Sql sql, FenceToken token, boolean dirtyReads, String locking)
      throws SQLException {
    String resource = token.resource();
    List<Session> sessions = sessions(sql);
    long latest = sql.row(resource, "").epoch();
    for (long epoch : new LinkedHashSet<>(List.of(latest, token.epoch()))) {
      for (Session session : sessions) {
        String key = MarkerRows.key(resource, epoch, session.id());
        if (isMarked(sql, key)) {
          return List.of(new Blocker(session.id(), key, OptionalLong.of(epoch), session.details()));
        }
      }
    }
    // Release 0.2.0 leaves no marker. If the row is locked, the only candidate must be its holder.
    if (dirtyReads
        && sessions.size() == 1
        && latest != FenceRow.MISSING.epoch()
        && isRowLocked(sql, resource, locking)
        && sql.row(resource, "").epoch() == latest) {
      Session only = sessions.get(0);
      if (sessions(sql).stream().map(Session::id).toList().equals(List.of(only.id()))) {
        return List.of(new Blocker(only.id(), "", OptionalLong.of(latest), only.details()));
      }
    }
    return List.of();
  }

  private static List<Session> sessions(Sql sql) throws SQLException {
    return sql.list(SESSIONS, row -> new Session(row.getLong(1), row.getString(2)));
  }

  private static boolean isRowLocked(Sql sql, String resource, String locking) throws SQLException {
    Savepoint savepoint = sql.connection().setSavepoint();
    try {
      return H2Dialect.withLockTimeout(sql, PROBE_MILLIS, probe -> probe.row(resource, locking))
          .equals(FenceRow.MISSING);
    } catch (SQLException e) {
      if (SqlErrors.isTimeout(e)) {
        return true;
      }
      throw e;
    } finally {
      sql.connection().rollback(savepoint);
    }
  }

  /**
   * Tests for a marker by inserting its key, which times out while another transaction has locked
   * that key. The probe inserts the key twice, so that the statement always fails and is undone.
   * Probes within one process run one at a time.
   */
  private static boolean isMarked(Sql sql, String key) throws SQLException {
    PROBING.lock();
    try {
      return H2Dialect.withLockTimeout(
          sql, PROBE_MILLIS, probe -> probe.update(PROBE, key, -1, "", key));
    } catch (SQLException e) {
      if (SqlErrors.isTimeout(e) || SqlErrors.isDuplicateKey(e)) {
        return SqlErrors.isTimeout(e);
      }
      throw e;
    } finally {
      PROBING.unlock();
    }
  }
}
