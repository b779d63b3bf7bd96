package io.baton.spring.internal;

import java.lang.reflect.UndeclaredThrowableException;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

/** Adapts an AOP invocation, which may throw any {@code Throwable}, to a task. */
public final class Invocations {
  private Invocations() {}

  /** Proceeds with the invocation, and rethrows any exception or error unchanged. */
  public static @Nullable Object proceed(MethodInvocation invocation) throws Exception {
    try {
      return invocation.proceed();
    } catch (Exception | Error e) {
      throw e;
    } catch (Throwable other) {
      throw new UndeclaredThrowableException(other);
    }
  }
}
