package io.baton.fence.jdbc;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/** Finds and kills the sessions that hold a resource's row in MariaDB or MySQL. */
final class MysqlBlockers {
  private static final int NO_SUCH_CONNECTION = 1094;
  private static final String LEGACY_PREFIX = "baton:";

  /**
   * Lists the sessions. Without the PROCESS privilege, the query returns only the sessions of the
   * same user.
   */
  private static final String SESSIONS =
      "SELECT id, CONCAT('user ', user, ', ', host, ', ', command, ' for ', time, ' s'), %s"
          + " FROM information_schema.processlist WHERE id <> CONNECTION_ID() AND db = DATABASE()";

  private record Session(long id, String details, String node) {}

  private final String sharedLock;
  private final boolean hasNowait;
  private final String sessionsQuery;

  /**
   * Creates an instance from the SQL clause for a shared row lock. It must be valid to append
   * NOWAIT to that clause, if the server has NOWAIT at all.
   */
  MysqlBlockers(String sharedLock, boolean hasNowait, String node) {
    this.sessionsQuery = SESSIONS.formatted(node);
    this.hasNowait = hasNowait;
    this.sharedLock = sharedLock;
  }

  /**
   * Returns the name prefix of the user lock that marks a session without a marker row. The
   * connection id follows the prefix.
   */
  static String legacyLockPrefix(String resource, long epoch) {
    return LEGACY_PREFIX + MarkerRows.sha1(resource).substring(0, 16) + ":" + epoch + ":";
  }

  List<Blocker> find(Sql sql, FenceToken token, FenceRow committed) throws SQLException {
    // With dirty reads this is the epoch of a claim that is not committed yet, if there is one.
    FenceRow latest = sql.row(token.resource(), "");
    Set<Long> epochs = new LinkedHashSet<>(List.of(latest.epoch(), token.epoch()));
    List<Blocker> blockers = new ArrayList<>();
    for (Session session : sessions(sql, "")) {
      for (long epoch : epochs) {
        String key = MarkerRows.key(token.resource(), epoch, session.id()) + session.node();
        if (hasNowait && isLocked(sql, key, sharedLock)) {
          blockers.add(new Blocker(session.id(), key, OptionalLong.of(epoch), session.details()));
        }
      }
    }
    if (latest.epoch() < token.epoch()
        && blockers.stream().noneMatch(blocker -> blocker.isEarlierThan(token))
        && (!hasNowait || isLocked(sql, token.resource(), " FOR UPDATE"))) {
      blockers.addAll(oldWriters(sql, token, committed.epoch()));
      if (latest.epoch() != committed.epoch()) {
        blockers.addAll(oldWriters(sql, token, latest.epoch()));
      }
    }
    if (blockers.isEmpty() && latest.epoch() >= token.epoch()) {
      return oldWriters(sql, token, latest.epoch());
    }
    return blockers;
  }

  /**
   * Finds the writers that cannot use marker rows. They never release their user lock, so the
   * result includes their idle connections. These sessions are considered only if no marked
   * transaction accounts for the row's lock. A session that waits in its claim is left alone, even
   * if it holds the same user lock.
   */
  private List<Blocker> oldWriters(Sql sql, FenceToken token, long epoch) throws SQLException {
    String prefix = legacyLockPrefix(token.resource(), epoch);
    String filter =
        " AND IS_USED_LOCK(CONCAT(?, id)) = id AND COALESCE(info, '') NOT LIKE 'UPDATE"
            + " baton_fence%'";
    List<Blocker> blockers = new ArrayList<>();
    for (Session session : sessions(sql, filter, prefix)) {
      String name = prefix + session.id();
      blockers.add(new Blocker(session.id(), name, OptionalLong.of(epoch), session.details()));
    }
    return blockers;
  }

  boolean kill(Sql sql, Blocker blocker) throws SQLException {
    boolean stillHeld =
        blocker.evidence().startsWith(LEGACY_PREFIX)
            ? sql.test("SELECT IS_USED_LOCK(?) = ?", blocker.evidence(), blocker.session())
            : isLocked(sql, blocker.evidence(), sharedLock);
    if (!stillHeld) {
      return false;
    }
    try {
      new Sql(sql.connection()).execute("KILL " + blocker.session());
      return true;
    } catch (SQLException e) {
      if (e.getErrorCode() == NO_SUCH_CONNECTION) {
        return false;
      }
      throw e;
    }
  }

  private List<Session> sessions(Sql sql, String filter, Object... parameters) throws SQLException {
    return sql.list(
        sessionsQuery + filter,
        row -> new Session(row.getLong(1), row.getString(2), row.getString(3)),
        parameters);
  }

  /**
   * Returns whether another session holds the lock. Only a NOWAIT error proves that; a statement
   * timeout does not.
   */
  private static boolean isLocked(Sql sql, String key, String locking) throws SQLException {
    try {
      sql.execute(Sql.READ_ROW + locking + " NOWAIT", key);
      return false;
    } catch (SQLException e) {
      if (e.getErrorCode() == 1205 || e.getErrorCode() == 3572) {
        return true;
      }
      throw e;
    }
  }
}
