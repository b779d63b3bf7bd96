package io.baton.spring;

import io.baton.agent.Agent;
import io.baton.agent.Lease;
import io.baton.agent.NotActiveException;
import java.lang.reflect.Method;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * Runs a method within {@link Agent#runIfActive}. What has begun under a lease goes on under it: a
 * step that was skipped would leave half the work done.
 */
final class OnlyWhileActiveAdvice implements MethodInterceptor {
  private final Supplier<Agent> agent;
  private final Supplier<ApplicationRole> role;

  OnlyWhileActiveAdvice(Supplier<Agent> agent, Supplier<ApplicationRole> role) {
    this.agent = agent;
    this.role = role;
  }

  @Override
  public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
    if (CurrentLease.isSet()) {
      if (!CurrentLease.get().isHeld() && insists(said(invocation))) {
        CurrentLease.get().assertHeld();
      }
      return invocation.proceed();
    }
    Call call = new Call(invocation);
    if (agent.get().runIfActive(call::under) || runIfPrepared(call)) {
      return call.result();
    }
    if (maySkip(invocation)) {
      return null;
    }
    throw new NotActiveException(agent.get().groups().iterator().next(), 0, 0);
  }

  /** While listeners start. A slot's lease is there by then, and also when it is not prepared. */
  private boolean runIfPrepared(Call call) {
    Lease prepared = role.get().prepared().filter(Lease::isHeld).orElse(null);
    return prepared != null
        && agent
            .get()
            .runIfActive(
                prepared.slot(),
                lease -> {
                  if (lease.epoch() == prepared.epoch()) {
                    call.under(prepared);
                  }
                })
        && call.ran;
  }

  private static boolean maySkip(MethodInvocation invocation) {
    OnlyWhileActive said = said(invocation);
    return said == null || (invocation.getMethod().getReturnType() == void.class && !insists(said));
  }

  private static boolean insists(@Nullable OnlyWhileActive said) {
    return said != null && said.orThrow();
  }

  private static @Nullable OnlyWhileActive said(MethodInvocation invocation) {
    Object bean = invocation.getThis();
    Method method =
        AopUtils.getMostSpecificMethod(
            invocation.getMethod(), bean == null ? null : AopUtils.getTargetClass(bean));
    return AnnotatedElementUtils.findMergedAnnotation(method, OnlyWhileActive.class);
  }

  /** What came of one call. */
  private static final class Call {
    private final MethodInvocation invocation;
    private boolean ran;
    private @Nullable Object returned;
    private @Nullable Throwable thrown;

    Call(MethodInvocation invocation) {
      this.invocation = invocation;
    }

    void under(Lease lease) {
      ran = true;
      Lease outer = CurrentLease.replace(lease);
      try {
        returned = invocation.proceed();
      } catch (Throwable e) {
        thrown = e;
      } finally {
        CurrentLease.replace(outer);
      }
    }

    @Nullable Object result() throws Throwable {
      if (thrown != null) {
        throw thrown;
      }
      return returned;
    }
  }
}
