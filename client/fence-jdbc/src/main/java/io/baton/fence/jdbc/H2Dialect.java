package io.baton.fence.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Savepoint;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Implements the fence for H2. Transactions lock the row FOR UPDATE. H2 has no shared row locks, so
 * the fenced transactions of one resource run one at a time.
 *
 * <p>The fence polls with SKIP LOCKED and never waits for a row lock. H2 ignores the lock timeout,
 * and spins, if the lock's holder has had a failed statement or rolled back to a savepoint.
 * Versions before 2.2 lack SKIP LOCKED, so there the fence has to wait.
 */
final class H2Dialect implements Dialect {
  private static final String TRY_LOCK = " FOR UPDATE SKIP LOCKED";

  private static final String TRY_ADVANCE =
      "UPDATE baton_fence SET epoch = ?, holder = ? WHERE resource ="
          + " (SELECT resource FROM baton_fence WHERE resource = ? AND epoch < ?"
          + TRY_LOCK
          + ")";

  private final boolean skipsLocked;
  private final String locking;
  private final MarkerRows markers;

  H2Dialect(boolean skipsLocked) {
    this.skipsLocked = skipsLocked;
    this.locking = skipsLocked ? TRY_LOCK : " FOR UPDATE";
    this.markers = new MarkerRows("SESSION_ID()", locking);
  }

  @Override
  public String schemaFile() {
    return "h2.sql";
  }

  /** Returns false, because H2 ignores JDBC's read-only flag. */
  @Override
  public boolean isReadOnly(Connection connection) {
    return false;
  }

  @Override
  public boolean seesConcurrentClaims(Connection connection) throws SQLException {
    return connection.getTransactionIsolation() <= Connection.TRANSACTION_READ_COMMITTED;
  }

  /**
   * Runs the transaction, and then restores the isolation level and the lock timeout, because in H2
   * both belong to the session.
   */
  @Override
  public <T> T transaction(
      Connection connection, String isolation, Sql.Function<Connection, T> body)
      throws SQLException {
    int before = connection.getTransactionIsolation();
    new Sql(connection)
        .execute("SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL " + isolation);
    Restore restore = () -> connection.setTransactionIsolation(before);
    try (restore) {
      return Transaction.run(connection, body::apply);
    }
  }

  @Override
  public <T> T bounded(Connection connection, long millis, Sql.Function<Sql, T> body)
      throws SQLException {
    return withLockTimeout(new Sql(connection), millis, body);
  }

  static <T> T withLockTimeout(Sql sql, long millis, Sql.Function<Sql, T> body)
      throws SQLException {
    String before = sql.text("SELECT LOCK_TIMEOUT()");
    sql.execute("SET LOCK_TIMEOUT " + millis);
    Restore restore = () -> sql.execute("SET LOCK_TIMEOUT " + before);
    try (restore) {
      return body.apply(sql);
    }
  }

  @Override
  public Optional<Observation> lock(Connection connection, FenceToken token, FenceDeadline deadline)
      throws SQLException {
    Sql sql = new Sql(connection);
    if (!skipsLocked) {
      return awaitLock(sql, token);
    }
    long endMillis = deadline.elapsedMillis() + FenceDeadline.LOCK_WAIT_MILLIS;
    do {
      FenceRow locked = markers.lock(sql, token);
      FenceRow row = locked.equals(FenceRow.MISSING) ? sql.row(token.resource(), "") : locked;
      // An unlocked read may refuse the token or trigger a claim, but never admits it.
      if (row.equals(locked) || !row.equals(token.row())) {
        return Optional.of(new Observation(row, false));
      }
      FenceDeadline.pause(1);
    } while (deadline.elapsedMillis() < endMillis);
    return Optional.empty();
  }

  private Optional<Observation> awaitLock(Sql sql, FenceToken token) throws SQLException {
    try {
      FenceRow row =
          withLockTimeout(
              sql, FenceDeadline.LOCK_WAIT_MILLIS, bounded -> markers.lock(bounded, token));
      return Optional.of(new Observation(row, false));
    } catch (SQLException e) {
      if (SqlErrors.isTimeout(e)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  @Override
  public boolean claim(Sql sql, ClaimAttempt attempt) throws SQLException {
    FenceToken token = attempt.token();
    if (attempt.createsRow()) {
      markers.mark(sql, token);
      return sql.insertRow(token);
    }
    if (!skipsLocked) {
      markers.mark(sql, token);
      return sql.advanceRow(token);
    }
    Duration limit = Duration.ofMillis(Long.parseLong(sql.text("SELECT LOCK_TIMEOUT()")));
    FenceDeadline deadline = new FenceDeadline(Duration.ZERO, limit);
    do {
      Savepoint unmarked = sql.connection().setSavepoint();
      markers.mark(sql, token);
      if (sql.update(TRY_ADVANCE, token.epoch(), token.holder(), token.resource(), token.epoch())) {
        return true;
      }
      sql.connection().rollback(unmarked);
      if (!sql.row(token.resource(), "").equals(attempt.from())) {
        return false;
      }
      FenceDeadline.pause(1);
    } while (deadline.remainingMillis() > 0);
    throw new SQLTimeoutException("the fence's row is locked");
  }

  /** The steps are cheap, and their first wait is short. */
  @Override
  public QuickClaim claimAtOnce(
      Connection connection, FenceToken token, Set<String> tables, boolean lock) {
    return QuickClaim.NONE;
  }

  @Override
  public List<Blocker> blockers(Sql sql, FenceToken token, FenceRow committed, boolean dirtyReads)
      throws SQLException {
    return H2Blockers.find(sql, token, dirtyReads, locking);
  }

  @Override
  public boolean terminate(Sql sql, FenceToken token, Blocker blocker) throws SQLException {
    return H2Blockers.find(sql, token, blocker.evidence().isEmpty(), locking).stream()
            .anyMatch(now -> now.session() == blocker.session() && now.isEarlierThan(token))
        && sql.test("SELECT ABORT_SESSION(CAST(? AS INT))", blocker.session());
  }

  @Override
  public String terminationRemedy() {
    return "H2 lets only administrators see and terminate sessions: run ALTER USER <user> ADMIN"
        + " TRUE for each member.";
  }

  private interface Restore extends AutoCloseable {
    @Override
    void close() throws SQLException;
  }
}
