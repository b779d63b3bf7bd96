package io.baton.spring.internal.fence;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.Statement;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;

/** Creates proxies of JDBC interfaces, and forwards their calls. */
final class JdbcProxies implements RuntimeHintsRegistrar {
  static <T> T create(Class<T> type, InvocationHandler handler) {
    return type.cast(
        Proxy.newProxyInstance(JdbcProxies.class.getClassLoader(), new Class<?>[] {type}, handler));
  }

  /**
   * Calls the target. The proxy keeps its own identity, and {@code unwrap} returns the proxy itself
   * if it has the requested type.
   */
  @SuppressWarnings("ReferenceEquality")
  static @Nullable Object forward(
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

  @Override
  public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
    List.<Class<?>>of(
            DataSource.class,
            Connection.class,
            Statement.class,
            PreparedStatement.class,
            CallableStatement.class)
        .forEach(type -> hints.proxies().registerJdkProxy(type));
  }
}
