package io.baton.spring.internal.fence;

import io.baton.agent.runtime.BackgroundLog;
import io.baton.fence.internal.FencedTransaction;
import io.baton.spring.RunOnce;
import io.baton.spring.internal.RunScope;
import java.lang.reflect.Array;
import java.sql.SQLException;
import java.util.Objects;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;

/**
 * Stores a run's due time in the transaction of its {@link RunOnce} method, and skips the method if
 * that due time has committed before. The advice is the innermost one, so the transaction has
 * begun.
 *
 * <p>A transaction that begins inside the method never stores the due time. It may be the first of
 * several, and a retry would then skip the others.
 */
final class RunOnceFencing extends AbstractBeanFactoryAwareAdvisingPostProcessor {
  private static final Logger LOG = LoggerFactory.getLogger(RunOnceFencing.class);

  RunOnceFencing() {
    MethodInterceptor advice = RunOnceFencing::invoke;
    advisor =
        new DefaultPointcutAdvisor(
            new AnnotationMatchingPointcut(null, RunOnce.class, true), advice);
    setOrder(LOWEST_PRECEDENCE - 2);
  }

  /** Extends existing proxies only, because a bean without one has no transaction advice. */
  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    return bean instanceof Advised ? super.postProcessAfterInitialization(bean, name) : bean;
  }

  private static @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
    RunScope scope = RunScope.current().orElse(null);
    Class<?> type = AopProxyUtils.ultimateTargetClass(Objects.requireNonNull(invocation.getThis()));
    if (scope == null
        || !scope.enterMethod(AopUtils.getMostSpecificMethod(invocation.getMethod(), type))) {
      return invocation.proceed();
    }
    try {
      if (recordDueTime(scope)) {
        return invocation.proceed();
      }
      BackgroundLog.submit(() ->
          LOG.info("Skipping {}: an earlier attempt has committed its transaction", scope.run()));
      Class<?> result = invocation.getMethod().getReturnType();
      return result.isPrimitive() && result != void.class
          ? Array.get(Array.newInstance(result, 1), 0)
          : null;
    } finally {
      scope.exitMethod();
    }
  }

  /** Stores the due time if there is a transaction. Returns false if it has committed before. */
  private static boolean recordDueTime(RunScope scope) {
    try {
      FencedTransaction transaction = BoundTransactions.current().stream().findFirst().orElse(null);
      if (transaction == null) {
        return true;
      }
      boolean recorded =
          transaction.recordDueTime(
              scope.token().resource(), scope.run().dueTime(), scope.run().isScheduled());
      scope.onDueTimeStored();
      return recorded;
    } catch (SQLException e) {
      // The method may not declare this checked exception.
      throw new IllegalStateException("cannot store the due time: " + e.getMessage(), e);
    }
  }
}
