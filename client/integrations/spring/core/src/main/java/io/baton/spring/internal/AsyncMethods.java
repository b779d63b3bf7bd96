package io.baton.spring.internal;

import java.lang.reflect.Method;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;

/** Detects methods that can return before their work is done, so that a handover cannot wait. */
public final class AsyncMethods {
  private static final String KOTLIN_CONTINUATION = "kotlin.coroutines.Continuation";

  private AsyncMethods() {}

  /** Returns whether the work can continue after the method has returned to its caller. */
  public static boolean isAsynchronous(Method method) {
    return hasAsyncAnnotation(method) || hasDeferredResult(method);
  }

  /**
   * Returns whether the work can continue after the method has returned to its guard. The guard
   * runs after {@code @Async} has switched threads, so such a method may return a {@code Future}.
   */
  public static boolean canOutliveGuard(Method method) {
    return Future.class.isAssignableFrom(method.getReturnType())
        ? !hasAsyncAnnotation(method)
        : hasDeferredResult(method);
  }

  private static boolean hasAsyncAnnotation(Method method) {
    return AnnotatedElementUtils.hasAnnotation(method, Async.class)
        || AnnotatedElementUtils.hasAnnotation(method.getDeclaringClass(), Async.class);
  }

  private static boolean hasDeferredResult(Method method) {
    Class<?> result = method.getReturnType();
    return Future.class.isAssignableFrom(result)
        || CompletionStage.class.isAssignableFrom(result)
        || Flow.Publisher.class.isAssignableFrom(result)
        || ReactiveAdapterRegistry.getSharedInstance().getAdapter(result) != null
        || Stream.of(method.getParameterTypes())
            .anyMatch(type -> type.getName().equals(KOTLIN_CONTINUATION));
  }
}
