package io.baton.spring.internal.role;

import io.baton.spring.OnActive;
import io.baton.spring.OnPassive;
import io.baton.spring.PerSlot;
import io.baton.spring.internal.ConfigurationException;
import io.baton.spring.internal.proxy.BeanTypes;
import io.baton.spring.internal.role.RoleMethods.RoleMethod;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Follows the creation and destruction of beans with role methods. It refuses a bean whose role
 * methods would not be called, and reports the destruction of a bean by a refresh.
 */
public final class RoleBeans implements DestructionAwareBeanPostProcessor {
  private record Declaration(String bean, String method) {}

  private final ConfigurableListableBeanFactory beans;
  private final Map<Class<?>, Set<Method>> byType = new ConcurrentHashMap<>();
  private final Set<Declaration> created = ConcurrentHashMap.newKeySet();
  private volatile @Nullable List<RoleMethod> registered;
  private volatile Consumer<String> beforeRefresh = bean -> {};

  /** Creates the post-processor. */
  public RoleBeans(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
  }

  /**
   * Sets the role methods that startup has found.
   *
   * @param onRefresh receives the name of a bean, before a refresh destroys that bean
   */
  void register(List<RoleMethod> methods, Consumer<String> onRefresh) {
    beforeRefresh = onRefresh;
    registered = methods;
    created.forEach(this::requireRegistered);
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (bean instanceof AopInfrastructureBean || !beans.containsBeanDefinition(name)) {
      return bean;
    }
    for (Method method : methodsOf(bean)) {
      if (AopUtils.isJdkDynamicProxy(bean)
          && !ClassUtils.hasMethod(bean.getClass(), method.getName(), method.getParameterTypes())) {
        throw new ConfigurationException(
            method.toString(),
            "is not in the interfaces of the bean's proxy, so Baton cannot call it",
            "Add it to one of them, or use class proxies (spring.aop.proxy-target-class=true).");
      }
      Declaration declaration = new Declaration(name, method.getName());
      created.add(declaration);
      requireRegistered(declaration);
    }
    return bean;
  }

  private void requireRegistered(Declaration declaration) {
    List<RoleMethod> known = registered;
    if (known != null
        && known.stream()
            .noneMatch(each ->
                declaration.equals(new Declaration(each.bean(), each.method().getName())))) {
      throw new ConfigurationException(
          "Bean \"" + declaration.bean() + "\"",
          "its declared type does not show the role method "
              + declaration.method()
              + ", so Baton would never call it",
          "Declare the bean's own class as the return type of its @Bean method.");
    }
  }

  private Set<Method> methodsOf(Object bean) {
    ReflectionUtils.MethodFilter filter =
        method ->
            Stream.of(OnActive.class, OnPassive.class, PerSlot.class)
                .anyMatch(annotation -> AnnotatedElementUtils.hasAnnotation(method, annotation));
    return byType.computeIfAbsent(
        BeanTypes.behindProxy(bean),
        type ->
            AnnotationUtils.isCandidateClass(type, OnActive.class)
                ? MethodIntrospector.selectMethods(type, filter)
                : Set.of());
  }

  @Override
  public boolean requiresDestruction(Object bean) {
    return !methodsOf(bean).isEmpty();
  }

  @Override
  public void postProcessBeforeDestruction(Object bean, String name) {
    if (RoleMethods.scopeOf(beans, name).equals(RoleMethods.REFRESH_SCOPE)) {
      beforeRefresh.accept(name);
    }
  }
}
