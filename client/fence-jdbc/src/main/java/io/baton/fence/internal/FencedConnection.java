package io.baton.fence.internal;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/**
 * Intercepts a JDBC connection, and reports its calls to a {@link FencedTransaction}. Because this
 * happens below transaction managers, it applies equally to JDBC, JPA and any other library.
 */
record FencedConnection(Connection target, FencedTransaction transaction)
    implements InvocationHandler {
  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    Object first = arguments == null ? null : arguments[0];
    FencedTransaction.Execution call = () -> JdbcProxies.forward(proxy, target, method, arguments);
    switch (method.getName()) {
      case "commit", "setAutoCommit" -> {
        // Turning auto-commit on commits the open transaction.
        if (!Boolean.FALSE.equals(first)) {
          transaction.commit(call);
          return null;
        }
      }
      case "setSavepoint" -> transaction.beforeSavepoint();
      case "rollback" -> {
        if (method.getParameterCount() == 0) {
          transaction.rollBack();
          return null;
        }
        transaction.onRollbackToSavepoint();
      }
      case "isWrapperFor" -> {
        if (FencedTransaction.class.equals(first)) {
          return true;
        }
      }
      case "unwrap" -> {
        if (FencedTransaction.class.equals(first)) {
          return transaction;
        }
        transaction.onUnwrapped();
      }
      default -> {}
    }
    Object result = call.run();
    return result instanceof Statement statement
        ? JdbcProxies.create(
            method.getReturnType(),
            new FencedStatement(
                statement, transaction, (Connection) proxy, first instanceof String sql ? sql : ""))
        : result;
  }
}
