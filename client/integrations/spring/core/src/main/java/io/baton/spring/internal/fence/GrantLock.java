package io.baton.spring.internal.fence;

import io.baton.agent.lock.LockLostException;
import io.baton.fence.FencedException;
import io.baton.fence.internal.FenceLock;
import io.baton.fence.jdbc.ResourceFences;
import io.baton.spring.internal.FencingToken;
import io.baton.spring.internal.RunScope;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;

/** The fence lock of a token, with the claims and the error messages that the starter adds. */
final class GrantLock implements FenceLock {
  private static final String ACTIVE_TRANSACTION = "25001";
  private static final String COMMIT_IN_PROCEDURE = "2D000";
  private static final int VALIDATION_SECONDS = 1;

  private final DatabaseFences fences;
  private final FencingToken token;
  private final FenceLock lock;

  GrantLock(DatabaseFences fences, FencingToken token) {
    this.fences = fences;
    this.token = token;
    this.lock = ResourceFences.newLock(fences.of(token), token.epoch());
  }

  @Override
  public String resource() {
    return token.resource();
  }

  @Override
  public long epoch() {
    return token.epoch();
  }

  @Override
  public void acquire(Connection connection, boolean upgrade) throws SQLException {
    if (!upgrade) {
      fences.claimUnlessCheckCan(connection, token);
    }
    lock.acquire(connection, upgrade);
  }

  @Override
  public boolean isHeld(Connection connection, boolean committing) throws SQLException {
    return lock.isHeld(connection, committing);
  }

  @Override
  public boolean commitIfHeld(Connection connection) throws SQLException {
    return lock.commitIfHeld(connection);
  }

  @Override
  public boolean recordDueTime(Connection connection, Instant dueTime, boolean scheduled)
      throws SQLException {
    return lock.recordDueTime(connection, dueTime, scheduled);
  }

  /** A run that has exceeded its maximum time is recorded as interrupted, so it must not commit. */
  @Override
  public void approveCommit() {
    RunScope scope = RunScope.current().orElse(null);
    if (scope != null && scope.token().equals(token) && scope.run().hasTimedOut()) {
      throw new LockLostException(scope.run().name(), scope.run().epoch());
    }
  }

  @Override
  public SQLException explain(Connection connection, SQLException failure) {
    if (ACTIVE_TRANSACTION.equals(failure.getSQLState())
        || COMMIT_IN_PROCEDURE.equals(failure.getSQLState())) {
      return new SQLException(
          failure.getMessage()
              + ". Baton's fence has already run a query in this transaction. Use"
              + " @Transactional(isolation = ...), or, outside @RunOnce, send SET TRANSACTION alone"
              + " as the first statement. For a statement that allows no transaction, use Unfenced",
          failure.getSQLState(),
          failure.getErrorCode(),
          failure);
    }
    // Code under a plain lock has no guard around it that could explain the failure later.
    Optional<FencedException> fenced =
        isBroken(connection) ? fences.explain(failure, token) : Optional.empty();
    if (fenced.isPresent()) {
      throw fenced.get();
    }
    return failure;
  }

  private static boolean isBroken(Connection connection) {
    try {
      return !connection.isValid(VALIDATION_SECONDS);
    } catch (SQLException closed) {
      return true;
    }
  }
}
