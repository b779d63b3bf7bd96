package io.baton.fence.internal;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/** Intercepts a JDBC statement, and routes its executions through a {@link FencedTransaction}. */
final class FencedStatement implements InvocationHandler {
  private final Statement target;
  private final FencedTransaction transaction;
  private final Connection connection;

  /** The text of a prepared statement, or empty if an execution can run any text. */
  private String preparedSql;

  private @Nullable SQLWarning keptWarnings;

  /**
   * Creates the handler.
   *
   * @param connection the proxy that created the statement
   */
  FencedStatement(
      Statement target, FencedTransaction transaction, Connection connection, String preparedSql) {
    this.target = target;
    this.transaction = transaction;
    this.connection = connection;
    this.preparedSql = preparedSql;
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    String name = method.getName();
    if (name.startsWith("execute")) {
      String sql = arguments != null && arguments[0] instanceof String text ? text : preparedSql;
      keptWarnings = null;
      return transaction.execute(
          this, sql, () -> JdbcProxies.forward(proxy, target, method, arguments));
    } else if (name.equals("getConnection")) {
      return connection;
    } else if (name.equals("getWarnings") && keptWarnings != null) {
      return keptWarnings;
    } else if (name.equals("clearWarnings")) {
      keptWarnings = null;
    } else if (name.equals("addBatch") && arguments != null) {
      preparedSql = "";
    }
    return JdbcProxies.forward(proxy, target, method, arguments);
  }

  /** Returns whether the statement's results can write, without a further execution. */
  boolean isUpdatable() throws SQLException {
    return target.getResultSetConcurrency() == ResultSet.CONCUR_UPDATABLE;
  }

  /** Makes the driver fetch the whole result, because a commit would close its cursor. */
  void fetchAllRows() throws SQLException {
    target.setFetchSize(0);
  }

  /** Reads the warnings now, because some drivers know only those of the connection's last call. */
  void keepWarnings() throws SQLException {
    keptWarnings = target.getWarnings();
  }
}
