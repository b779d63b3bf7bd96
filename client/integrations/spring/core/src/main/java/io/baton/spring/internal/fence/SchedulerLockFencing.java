package io.baton.spring.internal.fence;

import io.baton.agent.lock.HeldLock;
import io.baton.shedlock.BatonLockProvider;
import io.baton.spring.internal.ConfiguredGroups;
import io.baton.spring.internal.FencingToken;
import io.baton.spring.internal.TransactionFencing;
import java.sql.SQLException;
import java.util.function.Supplier;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;

/**
 * Claims the epoch of a {@code @SchedulerLock} method's lock. The advice is the innermost one, so
 * ShedLock has taken the lock, and its scope is open. A method whose lock is not from {@link
 * BatonLockProvider} has no epoch, and is not fenced.
 */
final class SchedulerLockFencing extends AbstractBeanFactoryAwareAdvisingPostProcessor {
  private final Supplier<ConfiguredGroups> groups;
  private final Supplier<TransactionFencing> fencing;

  SchedulerLockFencing(Supplier<ConfiguredGroups> groups, Supplier<TransactionFencing> fencing) {
    this.groups = groups;
    this.fencing = fencing;
    MethodInterceptor advice = this::invoke;
    advisor =
        new DefaultPointcutAdvisor(
            new AnnotationMatchingPointcut(null, SchedulerLock.class, true), advice);
    setProxyTargetClass(true);
    setOrder(LOWEST_PRECEDENCE - 2);
  }

  private @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
    HeldLock lock = BatonLockProvider.currentLock().orElse(null);
    if (lock == null) {
      return invocation.proceed();
    }
    FencingToken token = FencingToken.of(groups.get().defaultGroup().group(), lock);
    try {
      claim(token);
      return invocation.proceed();
    } catch (Exception e) {
      throw fencing.get().explain(e, token).<Exception>map(fenced -> fenced).orElse(e);
    }
  }

  private void claim(FencingToken token) {
    try {
      fencing.get().claimForCaller(token);
    } catch (SQLException e) {
      throw new IllegalStateException("cannot claim the fence of " + token.resource(), e);
    }
  }
}
