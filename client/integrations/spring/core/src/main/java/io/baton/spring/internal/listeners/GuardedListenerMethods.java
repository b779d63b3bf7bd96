package io.baton.spring.internal.listeners;

import io.baton.spring.OnlyWhileActive;
import io.baton.spring.internal.ConfigurationException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Rejects an {@code @OnlyWhileActive} listener method whose container Baton does not control. That
 * container would run on a passive instance, and pass the failed messages to its error handling.
 */
final class GuardedListenerMethods implements BeanPostProcessor {
  private final Set<Method> methods = ConcurrentHashMap.newKeySet();
  private volatile boolean verified;

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    Class<?> type = AopProxyUtils.ultimateTargetClass(bean);
    if (!AnnotationUtils.isCandidateClass(type, OnlyWhileActive.class)) {
      return bean;
    }
    ReflectionUtils.MethodFilter filter = ListenerMethods::isGuardedListener;
    for (Method method : MethodIntrospector.selectMethods(type, filter)) {
      if (verified) {
        throw new ConfigurationException(
            "Listener method " + describe(method),
            "its bean \"" + name + "\" is created after the application has started",
            "Make the bean an eager singleton, for example with @Lazy(false).");
      }
      methods.add(method);
    }
    return bean;
  }

  /**
   * Checks that Baton controls the container of every guarded listener method. A method that
   * belongs to no supported container is accepted in two cases:
   *
   * <ul>
   *   <li>The application has no unsupported container, so no container calls the method.
   *   <li>At least one unsupported container is stopped while the instance is passive.
   * </ul>
   */
  void verify(List<ManagedListener> containers) {
    verified = true;
    containers.forEach(each -> each.container().handlerMethods().forEach(methods::remove));
    List<ManagedListener> unsupported =
        containers.stream().filter(GuardedListenerMethods::isOpaque).toList();
    boolean followsRole = unsupported.stream().anyMatch(each -> each.group() != null);
    for (Method method : methods) {
      if (!unsupported.isEmpty() && !followsRole) {
        throw new ConfigurationException(
            "Listener method " + describe(method),
            "Baton cannot guard the deliveries of its kind of container",
            "Use a standard Kafka, RabbitMQ or JMS container. Otherwise name the listener in"
                + " baton.while-active.listeners. It is"
                + " one of "
                + unsupported.stream().map(ManagedListener::id).toList()
                + ".");
      }
    }
  }

  private static boolean isOpaque(ManagedListener listener) {
    return listener.container().handlerMethods().isEmpty();
  }

  private static String describe(Method method) {
    return method.getDeclaringClass().getSimpleName() + "." + method.getName();
  }
}
