package io.baton.spring.internal.listeners;

import io.baton.spring.OnlyWhileActive;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ReflectionUtils;

/**
 * Rejects an {@code @OnlyWhileActive} listener method whose container Baton does not control. That
 * container would run on a passive instance, and acknowledge the messages of skipped calls.
 */
final class GuardedListenerMethods implements BeanPostProcessor {
  private static final List<String> LISTENER_ANNOTATIONS =
      List.of(
          "org.springframework.kafka.annotation.KafkaListener",
          "org.springframework.kafka.annotation.KafkaHandler",
          "org.springframework.amqp.rabbit.annotation.RabbitListener",
          "org.springframework.amqp.rabbit.annotation.RabbitHandler",
          "org.springframework.jms.annotation.JmsListener",
          "org.springframework.pulsar.annotation.PulsarListener");

  private final Set<Method> methods = ConcurrentHashMap.newKeySet();
  private final MessageLossPolicy messageLoss;
  private volatile boolean verified;

  GuardedListenerMethods(MessageLossPolicy messageLoss) {
    this.messageLoss = messageLoss;
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    Class<?> type = AopProxyUtils.ultimateTargetClass(bean);
    if (!AnnotationUtils.isCandidateClass(type, OnlyWhileActive.class)) {
      return bean;
    }
    ReflectionUtils.MethodFilter filter = GuardedListenerMethods::isGuardedListener;
    for (Method method : MethodIntrospector.selectMethods(type, filter)) {
      if (verified) {
        messageLoss.report(
            "Listener method " + describe(method),
            "its bean \"" + name + "\" is created after the application has started",
            "Make the bean an eager singleton, for example with @Lazy(false).");
      }
      methods.add(method);
    }
    return bean;
  }

  private static boolean isGuardedListener(Method method) {
    if (!AnnotatedElementUtils.hasAnnotation(method, OnlyWhileActive.class)) {
      return false;
    }
    MergedAnnotations annotations = MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY);
    return LISTENER_ANNOTATIONS.stream().anyMatch(annotations::isPresent);
  }

  /**
   * Checks that Baton controls the container of every guarded listener method. A method that
   * belongs to no supported container is accepted in two cases:
   *
   * <ul>
   *   <li>The application has no unsupported container, so no container calls the method.
   *   <li>The method throws on a passive instance instead of being skipped, and at least one
   *       unsupported container is stopped while the instance is passive.
   * </ul>
   */
  void verify(List<ManagedListener> containers) {
    verified = true;
    containers.forEach(each -> each.container().handlerMethods().forEach(methods::remove));
    List<ManagedListener> unsupported =
        containers.stream().filter(GuardedListenerMethods::isOpaque).toList();
    boolean followsRole = unsupported.stream().anyMatch(each -> each.group() != null);
    for (Method method : methods) {
      if (!unsupported.isEmpty() && (!followsRole || isSkippable(method))) {
        messageLoss.report(
            "Listener method " + describe(method),
            "Baton cannot guard the deliveries of its kind of container",
            "Use a standard Kafka, RabbitMQ or JMS container. Otherwise name the listener in"
                + " baton.while-active.listeners and use @OnlyWhileActive(orThrow = true). It is"
                + " one of "
                + unsupported.stream().map(ManagedListener::id).toList()
                + ".");
      }
    }
  }

  private static boolean isOpaque(ManagedListener listener) {
    return listener.container().handlerMethods().isEmpty();
  }

  private static boolean isSkippable(Method method) {
    return method.getReturnType() == void.class
        && Stream.ofNullable(
                AnnotatedElementUtils.findMergedAnnotation(method, OnlyWhileActive.class))
            .noneMatch(OnlyWhileActive::orThrow);
  }

  private static String describe(Method method) {
    return method.getDeclaringClass().getSimpleName() + "." + method.getName();
  }
}
