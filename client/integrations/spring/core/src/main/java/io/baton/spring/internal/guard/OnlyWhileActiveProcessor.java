package io.baton.spring.internal.guard;

import io.baton.spring.OnlyWhileActive;
import io.baton.spring.internal.AsyncMethods;
import io.baton.spring.internal.ConfigurationException;
import io.baton.spring.internal.ConfiguredGroups;
import io.baton.spring.internal.LeaseGuard;
import io.baton.spring.internal.proxy.BeanTypes;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.ClassFilter;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.StaticMethodMatcherPointcut;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.TaskManagementConfigUtils;

/**
 * Adds the guard to methods that run only while active. The guard runs before the method's
 * transaction begins, and after {@code @Async} has switched threads. A method that a proxy cannot
 * guard fails startup, because it would run on every instance. That includes the methods of lazy
 * and scoped beans, as far as their declared types show them.
 */
public final class OnlyWhileActiveProcessor extends AbstractBeanFactoryAwareAdvisingPostProcessor
    implements SmartInitializingSingleton {
  private record Bean(String name, Class<?> type) {}

  private final ConfigurableListableBeanFactory beans;
  private final GuardedMethods methods;
  private final Supplier<ConfiguredGroups> groups;
  private final Set<String> guardedGroups = ConcurrentHashMap.newKeySet();
  private final Set<Bean> validated = ConcurrentHashMap.newKeySet();
  private final Set<String> processed = ConcurrentHashMap.newKeySet();
  private final boolean allScheduled;
  private volatile boolean hasPrivateSchedule;

  /**
   * Creates the post-processor. Its collaborators are looked up at their first use.
   *
   * @param allScheduled whether every {@code @Scheduled} method is guarded
   */
  public OnlyWhileActiveProcessor(
      ConfigurableListableBeanFactory beans,
      Supplier<ConfiguredGroups> groups,
      Supplier<LeaseGuard> guard,
      Supplier<SkippedCalls> skippedCalls,
      boolean allScheduled) {
    this.groups = groups;
    this.beans = beans;
    this.allScheduled = allScheduled;
    this.methods = new GuardedMethods(groups, allScheduled);
    advisor =
        new DefaultPointcutAdvisor(
            new GuardedPointcut(), new OnlyWhileActiveAdvice(groups, guard, skippedCalls));
    setBeforeExistingAdvisors(true);
    setProxyTargetClass(true);
    setOrder(LOWEST_PRECEDENCE - 1);
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    validate(name, BeanTypes.behindProxy(bean));
    if (beans.containsBeanDefinition(name)) {
      processed.add(name);
    }
    Object guarded = super.postProcessAfterInitialization(bean, name);
    if (guarded instanceof Advised proxy && !proxy.isFrozen()) {
      moveBehindAsync(proxy);
    }
    return guarded;
  }

  /** With {@code @EnableAsync(order = ...)}, that advisor may have been added before the guard. */
  private void moveBehindAsync(Advised proxy) {
    Advisor guard = Objects.requireNonNull(advisor);
    Advisor[] chain = proxy.getAdvisors();
    for (int i = chain.length - 1; i > 0 && chain[0].equals(guard); i--) {
      if (AsyncMethods.switchesThreads(chain[i])) {
        proxy.removeAdvisor(0);
        proxy.addAdvisor(i, guard);
        return;
      }
    }
  }

  @Override
  public void afterSingletonsInstantiated() {
    CreatedBeans created = beans.getBean(CreatedBeans.class);
    BeanTypes.of(beans)
        .forEach((name, type) -> {
          if (!processed.contains(name)) {
            validate(name, type);
            if (created.contains(name) || !beans.containsBeanDefinition(name)) {
              refuseUnproxied(name, type);
            }
          }
        });
    if (hasPrivateSchedule
        || (allScheduled && beans.getBeanNamesForType(SchedulingConfigurer.class).length > 0)) {
      refuseOtherSchedulingProcessors();
    }
  }

  private void refuseOtherSchedulingProcessors() {
    beans
        .getBeansOfType(ScheduledAnnotationBeanPostProcessor.class)
        .forEach((name, processor) -> {
          if (!(processor instanceof GuardingTaskRegistrar.Owner)) {
            throw new ConfigurationException(
                "Bean \"" + name + "\"",
                "the application has its own ScheduledAnnotationBeanPostProcessor, which would run private"
                    + " @Scheduled methods and the tasks of a SchedulingConfigurer on a standby",
                "Remove that bean, and use @EnableScheduling.");
          }
        });
  }

  private void refuseUnproxied(String name, Class<?> type) {
    Optional<Method> method = methods.of(type).stream().findFirst();
    if (method.isPresent() && !hasGuard(beans.getSingleton(name))) {
      throw new ConfigurationException(
          method.get().toString(),
          "would run on a standby, because the bean \""
              + name
              + "\" was created before Baton could give it a proxy",
          "Let Spring create the bean, and let a BeanPostProcessor that needs it inject an ObjectProvider.");
    }
  }

  private boolean hasGuard(@Nullable Object bean) {
    return bean instanceof Advised proxy && proxy.indexOf(Objects.requireNonNull(advisor)) >= 0;
  }

  private void validate(String name, Class<?> type) {
    Bean bean = new Bean(beans.containsBeanDefinition(name) ? name : "", type);
    if (!validated.contains(bean)) {
      boolean asyncIsWoven =
          beans.containsBean(TaskManagementConfigUtils.ASYNC_EXECUTION_ASPECT_BEAN_NAME);
      for (Method method : methods.validate(name, type, asyncIsWoven)) {
        if (GuardedMethods.isPrivateSchedule(method)) {
          hasPrivateSchedule = true;
        }
        guardedGroups.add(GuardedMethods.groupNameOf(method));
      }
      validated.add(bean);
    }
  }

  /** Returns whether a bean has a guarded method for the group. */
  public boolean guards(String group) {
    return guardedGroups.stream()
        .anyMatch(name -> groups.get().named(name, this).group().equals(group));
  }

  private final class GuardedPointcut extends StaticMethodMatcherPointcut {
    @Override
    public boolean matches(Method method, @Nullable Class<?> type) {
      return !GuardedMethods.isPrivateSchedule(method)
          && methods.isGuarded(AopUtils.getMostSpecificMethod(method, type));
    }

    @Override
    public ClassFilter getClassFilter() {
      return type -> AnnotationUtils.isCandidateClass(type, OnlyWhileActive.class);
    }
  }
}
