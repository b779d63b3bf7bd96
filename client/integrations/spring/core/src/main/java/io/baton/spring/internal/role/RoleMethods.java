package io.baton.spring.internal.role;

import io.baton.spring.OnActive;
import io.baton.spring.OnPassive;
import io.baton.spring.PerSlot;
import io.baton.spring.internal.AsyncMethods;
import io.baton.spring.internal.ConfigurationException;
import io.baton.spring.internal.ConfiguredGroups;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.OrderUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the bean methods that are annotated with {@link OnActive}, {@link OnPassive} or {@code
 * PerSlot}.
 */
final class RoleMethods {
  private static final Logger LOG = LoggerFactory.getLogger(RoleMethods.class);

  private RoleMethods() {}

  /** An annotated method of a bean. */
  record RoleMethod(
      ConfigurableListableBeanFactory beans, String bean, Method method, String group) {
    boolean takes(Class<?> parameter) {
      return List.of(method.getParameterTypes()).contains(parameter);
    }

    /** Calls the method with as many of the arguments as it takes. */
    void call(Object... arguments) {
      Object target = beans.getBean(bean);
      Method invocable = AopUtils.selectInvocableMethod(method, target.getClass());
      ReflectionUtils.makeAccessible(invocable);
      ReflectionUtils.invokeMethod(
          invocable, target, Arrays.copyOf(arguments, method.getParameterCount()));
    }

    private int order() {
      Integer own = OrderUtils.getOrder(method);
      return own != null
          ? own
          : OrderUtils.getOrder(method.getDeclaringClass(), Ordered.LOWEST_PRECEDENCE);
    }
  }

  /**
   * Returns the annotated methods of all beans, sorted by {@code @Order}.
   *
   * @param parameter the type of the one parameter that a method may have
   * @throws ConfigurationException if a method cannot be called, or names an unknown group
   */
  static List<RoleMethod> find(
      Class<? extends Annotation> annotation,
      Class<?> parameter,
      ConfiguredGroups groups,
      ConfigurableListableBeanFactory beans) {
    List<RoleMethod> all = new ArrayList<>();
    ReflectionUtils.MethodFilter annotated =
        method -> AnnotatedElementUtils.hasAnnotation(method, annotation);
    for (String bean : beans.getBeanNamesForType(Object.class)) {
      Class<?> type = AutoProxyUtils.determineTargetClass(beans, bean);
      if (type != null
          && !ScopedProxyUtils.isScopedTarget(bean)
          && AnnotationUtils.isCandidateClass(type, annotation)) {
        for (Method method : MethodIntrospector.selectMethods(type, annotated)) {
          validate(method, parameter, annotation == PerSlot.class);
          if (canReturnEarly(method, type, beans.getSingleton(bean))) {
            reportEarlyReturn(annotation, method);
          }
          String named =
              MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY)
                  .get(annotation)
                  .getString("group");
          all.add(new RoleMethod(beans, bean, method, groups.named(named, method).group()));
        }
      }
    }
    all.sort(Comparator.comparingInt(RoleMethod::order));
    return List.copyOf(all);
  }

  private static boolean canReturnEarly(Method method, Class<?> type, @Nullable Object bean) {
    return AsyncMethods.isAsynchronous(method)
        || AnnotatedElementUtils.hasAnnotation(type, Async.class)
        || (bean != null && AsyncMethods.switchesThreads(bean, method));
  }

  /** An asynchronous {@code @OnPassive} method is allowed, because it may only notify someone. */
  private static void reportEarlyReturn(Class<? extends Annotation> annotation, Method method) {
    if (annotation == PerSlot.class) {
      throw new ConfigurationException(
          method.toString(),
          "can return before its work is done, so Baton could not stop it when its slot moves",
          "Make it a blocking method without @Async. Each slot has a thread of its own.");
    } else if (annotation == OnPassive.class) {
      LOG.warn(
          "{} can return before its work is done, so the next active instance does not wait for"
              + " it. If it stops work, make it a blocking method without @Async",
          method);
    }
  }

  private static void validate(Method method, Class<?> parameter, boolean mayOpen) {
    if (Modifier.isPrivate(method.getModifiers()) || Modifier.isFinal(method.getModifiers())) {
      throw new ConfigurationException(
          method.toString(),
          "is private or final, so it cannot be called through the bean's proxy",
          "Remove that modifier.");
    }
    List<Class<?>> parameters = List.of(method.getParameterTypes());
    boolean opens = mayOpen && parameters.equals(List.of(parameter, Runnable.class));
    if (!parameters.isEmpty() && !parameters.equals(List.of(parameter)) && !opens) {
      throw new ConfigurationException(
          method.toString(),
          "has parameters that Baton cannot supply",
          "Let it take one " + parameter.getName() + ", or nothing.");
    }
  }
}
