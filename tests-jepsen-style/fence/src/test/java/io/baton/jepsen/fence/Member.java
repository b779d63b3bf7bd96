package io.baton.jepsen.fence;

import java.sql.Connection;

/** An instance of an application that uses the fence through one {@link Api}. */
interface Member extends AutoCloseable {
  /** Statements in a transaction. */
  interface Work {
    void run(Connection connection) throws Exception;
  }

  /** Gets a lease with this epoch, and claims it. The member never notices that a lease ends. */
  void activate(long epoch) throws Exception;

  /** Gets a lease, and leaves the claim to the first transaction if the API allows that. */
  default void activateWithoutClaim(long epoch) throws Exception {
    activate(epoch);
  }

  /** Runs the work in a fenced transaction. */
  void inTransaction(Work work) throws Exception;

  /** Runs the work in a fenced transaction that is read-only. */
  void inReadOnlyTransaction(Work work) throws Exception;

  /** Begins a transaction without the fence, and continues it under the lease. */
  void inCallersTransaction(Work unfenced, Work fenced) throws Exception;

  @Override
  void close();
}
