package io.baton.fence.internal;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/** Creates proxies of JDBC interfaces, and forwards their calls. */
public final class JdbcProxies {
  private JdbcProxies() {}

  public static <T> T create(Class<T> type, InvocationHandler handler) {
    return type.cast(
        Proxy.newProxyInstance(JdbcProxies.class.getClassLoader(), new Class<?>[] {type}, handler));
  }

  /**
   * Calls the target. The proxy keeps its own identity, and {@code unwrap} returns the proxy itself
   * if it has the requested type.
   */
  @SuppressWarnings("ReferenceEquality")
  public static @Nullable Object forward(
      Object proxy, Object target, Method method, Object @Nullable [] arguments) throws Throwable {
    Object first = arguments == null ? null : arguments[0];
    if (method.getName().equals("equals")) {
      return proxy == first;
    }
    if (method.getName().equals("unwrap")
        && first instanceof Class<?> type
        && type.isInstance(proxy)) {
      return proxy;
    }
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }
}
