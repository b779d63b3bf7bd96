package io.baton.spring.internal.role;

import io.baton.spring.OnActive;
import io.baton.spring.OnPassive;
import io.baton.spring.PerSlot;
import io.baton.spring.internal.AsyncMethods;
import io.baton.spring.internal.ConfigurationException;
import io.baton.spring.internal.ConfiguredGroups;
import io.baton.spring.internal.proxy.BeanTypes;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanDefinition;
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
  /** The name of Spring Cloud's {@code RefreshScope}. */
  static final String REFRESH_SCOPE = "refresh";

  private static final Set<String> SCOPES =
      Set.of(BeanDefinition.SCOPE_SINGLETON, BeanDefinition.SCOPE_PROTOTYPE, REFRESH_SCOPE);

  private RoleMethods() {}

  /** An annotated method of a bean. */
  record RoleMethod(
      ConfigurableListableBeanFactory beans, String bean, Method method, String group) {
    boolean takes(Class<?> parameter) {
      return List.of(method.getParameterTypes()).contains(parameter);
    }

    /**
     * Returns the bean's current object. It is never a scoped proxy, which could change its target
     * between two calls, and would hold off a refresh for as long as a call runs.
     */
    Object resolveBean() {
      return beans.getBean(bean);
    }

    /** Calls the method with as many of the arguments as it takes. */
    void call(Object target, Object... arguments) {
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
    for (Map.Entry<String, Class<?>> entry : BeanTypes.of(beans).entrySet()) {
      String bean = entry.getKey();
      Class<?> type = entry.getValue();
      if (AnnotationUtils.isCandidateClass(type, annotation)) {
        for (Method method : MethodIntrospector.selectMethods(type, annotated)) {
          validate(method, parameter, annotation == PerSlot.class);
          validateScope(method, scopeOf(beans, bean));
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

  static String scopeOf(ConfigurableListableBeanFactory beans, String bean) {
    String scope =
        beans.containsBeanDefinition(bean) ? beans.getBeanDefinition(bean).getScope() : null;
    return scope == null || scope.isEmpty() ? BeanDefinition.SCOPE_SINGLETON : scope;
  }

  private static void validateScope(Method method, String scope) {
    if (!SCOPES.contains(scope)) {
      throw new ConfigurationException(
          method.toString(),
          "its bean has the scope \""
              + scope
              + "\", whose objects Baton cannot follow through a role",
          "Move the method to a singleton, a prototype or a @RefreshScope bean.");
    }
  }

  private static boolean canReturnEarly(Method method, Class<?> type, @Nullable Object bean) {
    return AsyncMethods.isAsynchronous(method)
        || AnnotatedElementUtils.hasAnnotation(type, Async.class)
        || (bean != null && AsyncMethods.switchesThreads(bean, method));
  }

  /** An {@code @OnActive} method may start work that goes on, so it may be asynchronous. */
  private static void reportEarlyReturn(Class<? extends Annotation> annotation, Method method) {
    if (annotation == PerSlot.class) {
      throw new ConfigurationException(
          method.toString(),
          "can return before its work is done, so Baton could not stop it when its slot moves",
          "Make it a blocking method without @Async. Each slot has a thread of its own.");
    } else if (annotation == OnPassive.class) {
      throw new ConfigurationException(
          method.toString(),
          "can return before its work is done, so the next active instance would not wait for it",
          "Make it a blocking method without @Async. To only notify someone, listen for BecamePassive.");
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
