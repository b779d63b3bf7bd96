package io.baton.spring;

import io.baton.agent.Agent;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ClassFilter;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.StaticMethodMatcherPointcut;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.ReflectionUtils;

/**
 * Guards the methods that are only for the active: around their transactions, and within
 * {@code @Async}. One that a proxy can't guard ends the start, since it would run everywhere.
 */
final class OnlyWhileActiveProcessor extends AbstractBeanFactoryAwareAdvisingPostProcessor {
  private static final int NOT_PROXIED = Modifier.PRIVATE | Modifier.FINAL | Modifier.STATIC;

  private final List<Class<? extends Annotation>> marks;

  OnlyWhileActiveProcessor(
      Supplier<Agent> agent, Supplier<ApplicationRole> role, boolean allScheduled) {
    marks =
        allScheduled
            ? List.of(OnlyWhileActive.class, Scheduled.class, Schedules.class)
            : List.of(OnlyWhileActive.class);
    advisor = new DefaultPointcutAdvisor(new Marked(), new OnlyWhileActiveAdvice(agent, role));
    setBeforeExistingAdvisors(true);
    setProxyTargetClass(true);
    setOrder(LOWEST_PRECEDENCE - 1);
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    Class<?> type = AopProxyUtils.ultimateTargetClass(bean);
    if (AnnotationUtils.isCandidateClass(type, marks)) {
      ReflectionUtils.doWithMethods(type, OnlyWhileActiveProcessor::check, this::isMarked);
    }
    return super.postProcessAfterInitialization(bean, name);
  }

  private boolean isMarked(Method method) {
    return marks.stream().anyMatch(mark -> AnnotatedElementUtils.hasAnnotation(method, mark));
  }

  private static void check(Method method) {
    if ((method.getModifiers() & NOT_PROXIED) != 0) {
      throw new IllegalStateException(
          method + " is only for the active, so it can't be private, final or static");
    }
    if (endsLater(method)) {
      throw new IllegalStateException(
          method + " is only for the active, so its work has to be done when it returns");
    }
  }

  private static boolean endsLater(Method method) {
    Class<?> result = method.getReturnType();
    if (Future.class.isAssignableFrom(result)) {
      return !AnnotatedElementUtils.hasAnnotation(method, Async.class)
          && !AnnotatedElementUtils.hasAnnotation(method.getDeclaringClass(), Async.class);
    }
    return ReactiveAdapterRegistry.getSharedInstance().getAdapter(result) != null;
  }

  private final class Marked extends StaticMethodMatcherPointcut {
    @Override
    public boolean matches(Method method, @Nullable Class<?> type) {
      return isMarked(AopUtils.getMostSpecificMethod(method, type));
    }

    @Override
    public ClassFilter getClassFilter() {
      return type -> AnnotationUtils.isCandidateClass(type, marks);
    }
  }
}
