package io.baton.spring;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.OrderUtils;
import org.springframework.util.ReflectionUtils;

/** Finds the beans' methods that have {@link OnActive} or {@link OnPassive}. */
final class RoleMethods {
  private RoleMethods() {}

  /** One of them. */
  record Found(ConfigurableListableBeanFactory beans, String bean, Method method) {
    void call(Object argument) {
      Object target = beans.getBean(bean);
      Method invocable = AopUtils.selectInvocableMethod(method, target.getClass());
      ReflectionUtils.makeAccessible(invocable);
      ReflectionUtils.invokeMethod(
          invocable,
          target,
          method.getParameterCount() == 0 ? new Object[0] : new Object[] {argument});
    }

    private int order() {
      Integer own = OrderUtils.getOrder(method);
      return own != null
          ? own
          : OrderUtils.getOrder(method.getDeclaringClass(), Ordered.LOWEST_PRECEDENCE);
    }
  }

  /**
   * By {@code @Order}.
   *
   * @throws IllegalStateException one can't be called with that
   */
  static List<Found> with(
      Class<? extends Annotation> mark, Class<?> takes, ConfigurableListableBeanFactory beans) {
    List<Found> all = new ArrayList<>();
    for (String bean : beans.getBeanNamesForType(Object.class)) {
      Class<?> type = AutoProxyUtils.determineTargetClass(beans, bean);
      if (type != null
          && !ScopedProxyUtils.isScopedTarget(bean)
          && AnnotationUtils.isCandidateClass(type, mark)) {
        ReflectionUtils.MethodFilter marked = m -> AnnotatedElementUtils.hasAnnotation(m, mark);
        for (Method method : MethodIntrospector.selectMethods(type, marked)) {
          check(method, takes);
          all.add(new Found(beans, bean, method));
        }
      }
    }
    all.sort(Comparator.comparingInt(Found::order));
    return List.copyOf(all);
  }

  private static void check(Method method, Class<?> takes) {
    if (Modifier.isPrivate(method.getModifiers()) || Modifier.isFinal(method.getModifiers())) {
      throw new IllegalStateException(
          method + " is called by way of the bean's proxy, so it can't be private or final");
    }
    List<Class<?>> has = List.of(method.getParameterTypes());
    if (!has.isEmpty() && !has.equals(List.of(takes))) {
      throw new IllegalStateException(
          method + " has to take a " + takes.getName() + ", or nothing");
    }
  }
}
