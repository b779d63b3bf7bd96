package io.baton.fence.internal;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;

/**
 * The lock with which a transaction keeps the next epoch of a resource from being claimed. An
 * instance belongs to one connection.
 */
public interface FenceLock {
  String resource();

  long epoch();

  /**
   * Verifies the epoch and takes the lock, in the connection's current transaction.
   *
   * @param upgrade whether the transaction has the lock of an earlier epoch of the resource. A
   *     claim on another connection would then wait for this transaction, and terminate it
   * @throws io.baton.fence.FencedException if the epoch is superseded
   */
  void acquire(Connection connection, boolean upgrade) throws SQLException;

  /**
   * Returns whether the database confirms that the transaction in which the lock was acquired is
   * still open, and has not been rolled back past that point. It is always safe to return false.
   *
   * @param committing whether the transaction ends next, so that its savepoints may be destroyed
   */
  boolean isHeld(Connection connection, boolean committing) throws SQLException;

  /**
   * Has the database confirm the lock and commit in one round trip, if it can do that. The
   * transaction fails if the lock is gone.
   *
   * @return false if the database has not been asked
   */
  boolean commitIfHeld(Connection connection) throws SQLException;

  /** Stores a job's due time under the lock. Returns false if it has committed before. */
  boolean recordDueTime(Connection connection, Instant dueTime, boolean scheduled)
      throws SQLException;

  /** Throws if the transaction must not commit, although the epoch is current. */
  default void approveCommit() {}

  /**
   * Returns the exception to throw for a statement or a commit that has failed under this lock.
   *
   * @throws io.baton.fence.FencedException if a successor has terminated the session
   */
  default SQLException explain(Connection connection, SQLException failure) {
    return failure;
  }
}
