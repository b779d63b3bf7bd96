package io.baton.spring.internal.guard;

import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.LocksUnavailableException;
import io.baton.shedlock.BatonLockProvider;
import io.baton.spring.internal.ConfiguredGroups;
import io.baton.spring.internal.FencingToken;
import io.baton.spring.internal.GrantScope;
import io.baton.spring.internal.role.GracefulShutdown;
import java.lang.reflect.Method;
import java.util.concurrent.atomic.AtomicBoolean;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Role;

/**
 * Counts the {@code @SchedulerLock} calls that do not get their lock. A shutdown starts no more
 * scheduled runs. During an outage the lock provider throws, and Spring would log a stack trace at
 * every scheduled run. For a {@code Scheduled} method that exception becomes a skipped call; any
 * other caller still receives it.
 *
 * <p>One advice runs outside ShedLock's and one inside it, so the outer advice can determine
 * whether the method itself has begun. The inner advice also opens the lock's {@link GrantScope}.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass({BatonLockProvider.class, SchedulerLock.class})
public final class SchedulerLockSkips {
  private static final String BEGUN = SchedulerLockSkips.class.getName() + ".begun";

  SchedulerLockSkips() {}

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static AdviceInstaller batonAroundSchedulerLock(BeanFactory beans) {
    return new AdviceInstaller(true, call -> countIfSkipped((ProxyMethodInvocation) call, beans));
  }

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static AdviceInstaller batonInsideSchedulerLock(BeanFactory beans) {
    return new AdviceInstaller(
        false,
        call -> {
          if (((ProxyMethodInvocation) call).getUserAttribute(BEGUN)
              instanceof AtomicBoolean begun) {
            begun.set(true);
          }
          HeldLock lock = BatonLockProvider.currentLock().orElse(null);
          if (lock == null) {
            return call.proceed();
          }
          String group = beans.getBean(ConfiguredGroups.class).defaultGroup().group();
          GrantScope scope = GrantScope.enter(lock, FencingToken.of(group, lock));
          try (scope) {
            return call.proceed();
          }
        });
  }

  private static @Nullable Object countIfSkipped(ProxyMethodInvocation call, BeanFactory beans)
      throws Throwable {
    AtomicBoolean begun = new AtomicBoolean();
    call.setUserAttribute(BEGUN, begun);
    String reason = "it did not get its lock";
    try {
      if (beans.getBean(GracefulShutdown.class).hasBegun() && isScheduled(call.getMethod())) {
        reason = "the application is shutting down";
        return null;
      }
      return call.proceed();
    } catch (LocksUnavailableException e) {
      reason = String.valueOf(e.getMessage());
      if (begun.get() || !isScheduled(call.getMethod())) {
        throw e;
      }
      return null;
    } finally {
      if (!begun.get()) {
        String group = beans.getBean(ConfiguredGroups.class).defaultGroup().group();
        beans
            .getBean(SkippedCalls.class)
            .record(SkippedCalls.GuardedMethod.of(group, call.getMethod()), reason);
      }
    }
  }

  private static boolean isScheduled(Method method) {
    return method.getReturnType() == void.class && GuardedMethods.isScheduled(method);
  }

  /**
   * Adds the advices. This post-processor runs before the post-processors of the role guard and of
   * {@code @Async}, so its advices run inside theirs.
   */
  static final class AdviceInstaller extends AbstractBeanFactoryAwareAdvisingPostProcessor {
    AdviceInstaller(boolean outside, MethodInterceptor advice) {
      advisor =
          new DefaultPointcutAdvisor(
              new AnnotationMatchingPointcut(null, SchedulerLock.class, true), advice);
      setBeforeExistingAdvisors(outside);
      setProxyTargetClass(true);
      setOrder(LOWEST_PRECEDENCE - 3);
    }

    /** Excludes beans that ShedLock has not proxied. */
    @Override
    protected boolean isEligible(Object bean, String beanName) {
      return false;
    }
  }
}
