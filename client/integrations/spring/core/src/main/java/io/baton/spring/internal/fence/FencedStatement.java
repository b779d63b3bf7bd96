package io.baton.spring.internal.fence;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/** Intercepts a JDBC statement, and routes its executions through its {@link FencedConnection}. */
final class FencedStatement implements InvocationHandler {
  private final Statement target;
  private final FencedConnection fencing;
  private final Connection connection;
  private final String preparedSql;

  private FencedStatement(
      Statement target, FencedConnection fencing, Connection connection, String preparedSql) {
    this.preparedSql = preparedSql;
    this.target = target;
    this.fencing = fencing;
    this.connection = connection;
  }

  /**
   * Wraps a statement.
   *
   * @param type {@code Statement} or one of its subinterfaces
   * @param connection the proxy that created the statement
   * @param preparedSql the text of a prepared statement, or empty
   */
  static Object wrap(
      Statement target,
      Class<?> type,
      FencedConnection fencing,
      Connection connection,
      String preparedSql) {
    return JdbcProxies.create(type, new FencedStatement(target, fencing, connection, preparedSql));
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    if (method.getName().startsWith("execute")) {
      // A batch can contain other statements than the prepared one.
      String sql = method.getName().endsWith("Batch") ? "" : sqlIn(arguments, preparedSql);
      return fencing.execute(
          target, sql, () -> JdbcProxies.forward(proxy, target, method, arguments));
    }
    return method.getName().equals("getConnection")
        ? connection
        : JdbcProxies.forward(proxy, target, method, arguments);
  }

  static String sqlIn(Object @Nullable [] arguments, String otherwise) {
    return arguments != null && arguments[0] instanceof String sql ? sql : otherwise;
  }
}
