package io.baton.spring.internal;

import java.sql.SQLException;
import java.util.Optional;

/** The interface through which the rest of the starter uses the database fence. */
public interface TransactionFencing {
  /** The implementation for applications that have no fenced database. */
  TransactionFencing DISABLED =
      new TransactionFencing() {
        @Override
        public void requireReachable(boolean failFast) {}

        @Override
        public void claim(FencingToken token, boolean failFast) {}

        @Override
        public void claimForCaller(FencingToken token) {}

        @Override
        public void coverEnclosingTransaction(FencingToken token) {}

        @Override
        public Optional<RuntimeException> explain(Throwable failure, FencingToken token) {
          return Optional.empty();
        }
      };

  /**
   * Throws unless the fenced databases are reachable.
   *
   * @param failFast whether to wait only for a second, instead of the connection pool's timeout
   */
  void requireReachable(boolean failFast) throws SQLException;

  /**
   * Records the epoch in the databases. After this, no earlier epoch can commit.
   *
   * @param failFast whether to give up within seconds if a database is unreachable
   */
  void claim(FencingToken token, boolean failFast) throws SQLException;

  /** Claims the epoch of a lock for a caller that may be in a transaction, and covers that. */
  void claimForCaller(FencingToken token) throws SQLException;

  /**
   * If the caller is inside a transaction, fences that transaction's commit. JPA may defer a
   * guarded method's writes until then.
   */
  void coverEnclosingTransaction(FencingToken token);

  /**
   * Returns the {@code FencedException} that explains a failure, if the epoch has been superseded.
   */
  Optional<RuntimeException> explain(Throwable failure, FencingToken token);
}
