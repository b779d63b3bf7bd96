package io.baton.fence.internal;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/** Intercepts a JDBC statement, and routes its executions through a {@link FencedTransaction}. */
final class FencedStatement implements InvocationHandler {
  private final Statement target;
  private final FencedTransaction transaction;
  private final Connection connection;

  /** The text of a prepared statement, or empty if an execution can run any text. */
  private String preparedSql;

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
      return transaction.execute(
          target, sql, () -> JdbcProxies.forward(proxy, target, method, arguments));
    } else if (name.equals("getConnection")) {
      return connection;
    } else if (name.equals("addBatch") && arguments != null) {
      preparedSql = "";
    }
    return JdbcProxies.forward(proxy, target, method, arguments);
  }
}
