package io.baton.spring.internal.guard;

import io.baton.agent.Lease;
import io.baton.agent.NotActiveException;
import io.baton.spring.OnlyWhileActive;
import io.baton.spring.internal.ConfiguredGroups;
import io.baton.spring.internal.GrantScope;
import io.baton.spring.internal.Invocations;
import io.baton.spring.internal.LeaseGuard;
import io.baton.spring.internal.listeners.MessageDelivery;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.AnnotatedElementUtils;

/** Runs a guarded method under its group's lease, or skips or rejects the call. */
record OnlyWhileActiveAdvice(
    Supplier<ConfiguredGroups> groups,
    Supplier<LeaseGuard> guard,
    Supplier<SkippedCalls> skippedCalls)
    implements MethodInterceptor {
  @Override
  public @Nullable Object invoke(MethodInvocation invocation) throws Exception {
    Object bean = invocation.getThis();
    Class<?> type =
        bean == null ? invocation.getMethod().getDeclaringClass() : AopUtils.getTargetClass(bean);
    Method method = AopUtils.getMostSpecificMethod(invocation.getMethod(), type);
    // The annotation is null for a method that is guarded by baton.while-active.scheduled.
    OnlyWhileActive annotation =
        AnnotatedElementUtils.findMergedAnnotation(method, OnlyWhileActive.class);
    String group = groups.get().named(annotation == null ? "" : annotation.group(), method).group();
    boolean orThrow = annotation != null && annotation.orThrow();
    MessageDelivery.onGuardedCall(group);
    if (orThrow) {
      GrantScope.lease(group).ifPresent(Lease::assertHeld);
    }
    boolean scheduled = GrantScope.lease(group).isEmpty() && Callers.isScheduler(method);
    AtomicReference<Object> result = new AtomicReference<>();
    if (guard
        .get()
        .runIfActive(
            group,
            scheduled ? type.getSimpleName() + "." + method.getName() : null,
            lease -> result.set(PendingResults.await(method, Invocations.proceed(invocation))))) {
      return result.get();
    }
    skippedCalls
        .get()
        .record(SkippedCalls.GuardedMethod.of(group, method), "this instance is not active");
    if (!orThrow && Callers.maySkip(method)) {
      return emptyResult(method.getReturnType());
    }
    throw new NotActiveException(group, 0, 0);
  }

  /** The scheduler ignores the result, but a proxy rejects null for a primitive type. */
  private static @Nullable Object emptyResult(Class<?> type) {
    return type.isPrimitive() && type != void.class
        ? Array.get(Array.newInstance(type, 1), 0)
        : null;
  }
}
