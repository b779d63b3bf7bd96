package io.baton.spring.internal;

import java.sql.SQLException;
import java.util.Optional;

/** The interface through which the rest of the starter uses the database fence. */
public interface TransactionFencing {
  /** The implementation for applications that have not enabled the fence. */
  TransactionFencing DISABLED =
      new TransactionFencing() {
        @Override
        public void claim(FencingToken token) {}

        @Override
        public void coverEnclosingTransaction(FencingToken token) {}

        @Override
        public Optional<RuntimeException> explain(Throwable failure, FencingToken token) {
          return Optional.empty();
        }
      };

  /** Records the epoch in the database. After this, no earlier epoch can commit. */
  void claim(FencingToken token) throws SQLException;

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
