package io.baton.fence.jdbc.conformance;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Statement;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Stops a member's thread after a chosen statement, as SIGSTOP or a long pause would. */
final class Freezer {
  final CountDownLatch frozen = new CountDownLatch(1);
  final CountDownLatch thawed = new CountDownLatch(1);
  private final AtomicInteger statementsLeft;

  Freezer(int afterStatement) {
    this.statementsLeft = new AtomicInteger(afterStatement);
  }

  DataSource around(DataSource pool) {
    return proxy(DataSource.class, pool);
  }

  private <T> T proxy(Class<T> type, Object target) {
    return type.cast(
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {type},
            (self, method, arguments) -> invoke(target, method, arguments)));
  }

  private @Nullable Object invoke(Object target, Method method, Object @Nullable [] arguments)
      throws Throwable {
    Object result;
    try {
      result = method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw Objects.requireNonNull(e.getCause());
    }
    if (method.getName().startsWith("execute") && statementsLeft.decrementAndGet() == 0) {
      frozen.countDown();
      thawed.await();
    }
    Class<?> type = method.getReturnType();
    boolean wrap = type == Connection.class || Statement.class.isAssignableFrom(type);
    return wrap ? proxy(type, result) : result;
  }
}
