package io.baton.fence.jdbc;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Reads the transaction state from the PostgreSQL JDBC driver, which is not a dependency of this
 * library.
 */
final class PostgresDriver {
  private static final Optional<Method> TRANSACTION_STATE = findTransactionState();

  private PostgresDriver() {}

  /**
   * Returns whether no statement of the current transaction has reached the server. SQL cannot
   * determine this, because the query itself would begin the transaction. Returns false if the
   * connection uses another driver, or if a wrapper hides the driver.
   */
  static boolean isIdle(Connection connection) {
    if (TRANSACTION_STATE.isEmpty()) {
      return false;
    }
    Method method = TRANSACTION_STATE.get();
    try {
      Object state = method.invoke(connection.unwrap(method.getDeclaringClass()));
      return state instanceof Enum<?> constant && constant.name().equals("IDLE");
    } catch (SQLException | ReflectiveOperationException | IllegalArgumentException unknown) {
      return false;
    }
  }

  private static Optional<Method> findTransactionState() {
    try {
      return Optional.of(
          Class.forName("org.postgresql.core.BaseConnection").getMethod("getTransactionState"));
    } catch (ReflectiveOperationException | LinkageError absent) {
      return Optional.empty();
    }
  }
}
