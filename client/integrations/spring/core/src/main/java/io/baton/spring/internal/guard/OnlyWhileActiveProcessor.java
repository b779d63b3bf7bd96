package io.baton.spring.internal.guard;

import io.baton.spring.OnlyWhileActive;
import io.baton.spring.RunOnce;
import io.baton.spring.internal.AsyncMethods;
import io.baton.spring.internal.ConfigurationException;
import io.baton.spring.internal.ConfiguredGroups;
import io.baton.spring.internal.LeaseGuard;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.ClassFilter;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.StaticMethodMatcherPointcut;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.scheduling.config.TaskManagementConfigUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Adds the guard to methods that run only while active. The guard runs before the method's
 * transaction begins, and after {@code @Async} has switched threads. A method that a proxy cannot
 * guard fails startup, because it would run on every instance.
 */
public final class OnlyWhileActiveProcessor extends AbstractBeanFactoryAwareAdvisingPostProcessor {
  private static final int NOT_PROXIED = Modifier.PRIVATE | Modifier.FINAL | Modifier.STATIC;

  private final List<Class<? extends Annotation>> annotations;
  private final Supplier<ConfiguredGroups> groups;
  private final Set<String> guardedGroups = ConcurrentHashMap.newKeySet();
  private boolean asyncIsWoven;

  /**
   * Creates the post-processor. Its collaborators are looked up at their first use.
   *
   * @param allScheduled whether every {@code @Scheduled} method is guarded
   */
  public OnlyWhileActiveProcessor(
      Supplier<ConfiguredGroups> groups,
      Supplier<LeaseGuard> guard,
      Supplier<SkippedCalls> skippedCalls,
      boolean allScheduled) {
    this.groups = groups;
    annotations =
        allScheduled
            ? List.of(OnlyWhileActive.class, Scheduled.class, Schedules.class)
            : List.of(OnlyWhileActive.class);
    advisor =
        new DefaultPointcutAdvisor(
            new GuardedMethods(), new OnlyWhileActiveAdvice(groups, guard, skippedCalls));
    setBeforeExistingAdvisors(true);
    setProxyTargetClass(true);
    setOrder(LOWEST_PRECEDENCE - 1);
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    Class<?> type = AopProxyUtils.ultimateTargetClass(bean);
    if (AnnotationUtils.isCandidateClass(type, annotations)) {
      ReflectionUtils.doWithMethods(type, this::validate, this::isGuarded);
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
  public void setBeanFactory(BeanFactory beans) {
    super.setBeanFactory(beans);
    asyncIsWoven = beans.containsBean(TaskManagementConfigUtils.ASYNC_EXECUTION_ASPECT_BEAN_NAME);
  }

  private boolean isGuarded(Method method) {
    return annotations.stream().anyMatch(each -> AnnotatedElementUtils.hasAnnotation(method, each))
        && !AnnotatedElementUtils.hasAnnotation(method, RunOnce.class);
  }

  private void validate(Method method) {
    if ((method.getModifiers() & NOT_PROXIED) != 0) {
      throw new ConfigurationException(
          method.toString(),
          "is private, final or static, so a proxy cannot keep it from running on a standby",
          "Remove that modifier.");
    }
    if (AsyncMethods.canOutliveGuard(method)) {
      throw new ConfigurationException(
          method.toString(),
          "can return before its work is done, so a handover could not wait for that work",
          "Make it a blocking method. It may return a Future only if it is also @Async.");
    }
    if (asyncIsWoven
        && method.getReturnType() == void.class
        && AsyncMethods.hasAsyncAnnotation(method)) {
      throw new ConfigurationException(
          method.toString(),
          "is @Async in AspectJ mode, which switches threads behind the guard",
          "Call the guarded method from an @Async method of another bean.");
    }
    OnlyWhileActive annotation =
        AnnotatedElementUtils.findMergedAnnotation(method, OnlyWhileActive.class);
    if (annotation != null && !annotation.group().isEmpty()) {
      groups.get().named(annotation.group(), method);
    }
    guardedGroups.add(annotation == null ? "" : annotation.group());
  }

  /** Returns whether a bean that exists by now has a guarded method for the group. */
  public boolean guards(String group) {
    return guardedGroups.stream()
        .anyMatch(name -> groups.get().named(name, this).group().equals(group));
  }

  private final class GuardedMethods extends StaticMethodMatcherPointcut {
    @Override
    public boolean matches(Method method, @Nullable Class<?> type) {
      return isGuarded(AopUtils.getMostSpecificMethod(method, type));
    }

    @Override
    public ClassFilter getClassFilter() {
      return type -> AnnotationUtils.isCandidateClass(type, annotations);
    }
  }
}
