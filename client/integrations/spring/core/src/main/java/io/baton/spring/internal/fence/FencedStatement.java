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

  private FencedStatement(Statement target, FencedConnection fencing, Connection connection) {
    this.target = target;
    this.fencing = fencing;
    this.connection = connection;
  }

  /**
   * Wraps a statement.
   *
   * @param type {@code Statement} or one of its subinterfaces
   * @param connection the proxy that created the statement
   */
  static Object wrap(
      Statement target, Class<?> type, FencedConnection fencing, Connection connection) {
    return JdbcProxies.create(type, new FencedStatement(target, fencing, connection));
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    if (method.getName().startsWith("execute")) {
      return fencing.execute(target, () -> JdbcProxies.forward(proxy, target, method, arguments));
    }
    return method.getName().equals("getConnection")
        ? connection
        : JdbcProxies.forward(proxy, target, method, arguments);
  }
}
