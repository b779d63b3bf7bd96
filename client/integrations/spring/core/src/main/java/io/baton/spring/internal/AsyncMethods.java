package io.baton.spring.internal;

import java.lang.reflect.Method;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.interceptor.AsyncExecutionInterceptor;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;

/** Detects methods that can return before their work is done, so that a handover cannot wait. */
public final class AsyncMethods {
  private static final String KOTLIN_CONTINUATION = "kotlin.coroutines.Continuation";

  /** Results that stand for work to be done later. Their libraries are optional. */
  private static final Set<String> DEFERRED =
      Set.of(
          Future.class.getName(),
          CompletionStage.class.getName(),
          Flow.Publisher.class.getName(),
          Callable.class.getName(),
          "org.reactivestreams.Publisher",
          "kotlinx.coroutines.Job",
          "kotlinx.coroutines.flow.Flow",
          "org.springframework.web.context.request.async.DeferredResult",
          "org.springframework.web.context.request.async.WebAsyncTask",
          "org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody");

  private static final String HTTP_ENTITY = "org.springframework.http.HttpEntity";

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

  /** Returns whether the method or its class is {@code @Async}. */
  public static boolean hasAsyncAnnotation(Method method) {
    return AnnotatedElementUtils.hasAnnotation(method, Async.class)
        || AnnotatedElementUtils.hasAnnotation(method.getDeclaringClass(), Async.class);
  }

  /** Returns whether the bean's proxy moves the method to another thread, for any annotation. */
  public static boolean switchesThreads(Object bean, Method method) {
    return bean instanceof Advised proxy
        && Stream.of(proxy.getAdvisors())
            .anyMatch(each ->
                switchesThreads(each)
                    && each instanceof PointcutAdvisor selective
                    && selective
                        .getPointcut()
                        .getMethodMatcher()
                        .matches(method, AopUtils.getTargetClass(bean)));
  }

  /** Returns whether this is the advisor of {@code @EnableAsync}. */
  public static boolean switchesThreads(Advisor advisor) {
    return advisor.getAdvice() instanceof AsyncExecutionInterceptor;
  }

  /** Returns whether a result of this class stands for work that may not be done yet. */
  public static boolean isDeferred(Class<?> result) {
    return hasSupertype(result, DEFERRED)
        || ReactiveAdapterRegistry.getSharedInstance().getAdapter(result) != null;
  }

  private static boolean hasDeferredResult(Method method) {
    ResolvableType result = ResolvableType.forMethodReturnType(method);
    return isDeferred(result.toClass())
        || (hasSupertype(result.toClass(), Set.of(HTTP_ENTITY))
            && isDeferred(result.getGeneric(0).toClass()))
        || Stream.of(method.getParameterTypes())
            .anyMatch(type -> type.getName().equals(KOTLIN_CONTINUATION));
  }

  private static boolean hasSupertype(@Nullable Class<?> type, Set<String> names) {
    return type != null
        && (names.contains(type.getName())
            || hasSupertype(type.getSuperclass(), names)
            || Stream.of(type.getInterfaces()).anyMatch(each -> hasSupertype(each, names)));
  }
}
