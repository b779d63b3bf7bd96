package io.baton.spring.internal.listeners;

import io.baton.spring.OnlyWhileActive;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;

/** Recognizes message listeners by the names of their annotations, whose libraries are optional. */
public final class ListenerMethods {
  private static final List<String> LISTENERS =
      List.of(
          "org.springframework.kafka.annotation.KafkaListener",
          "org.springframework.amqp.rabbit.annotation.RabbitListener",
          "org.springframework.jms.annotation.JmsListener",
          "org.springframework.pulsar.annotation.PulsarListener");

  /** The methods of a class-level listener, which share its container. */
  private static final List<String> HANDLERS =
      List.of(
          "org.springframework.kafka.annotation.KafkaHandler",
          "org.springframework.amqp.rabbit.annotation.RabbitHandler");

  private ListenerMethods() {}

  static boolean isGuardedListener(Method method) {
    return AnnotatedElementUtils.hasAnnotation(method, OnlyWhileActive.class)
        && (find(method, LISTENERS).isPresent() || find(method, HANDLERS).isPresent());
  }

  /**
   * Returns whether an unannotated method receives messages only while the instance is active.
   *
   * @param named the value of the group's {@code while-active.listeners}
   */
  public static boolean followsRole(Method method, List<String> named) {
    Class<?> type = method.getDeclaringClass();
    boolean handler = find(method, HANDLERS).isPresent();
    if (handler
        && Stream.of(type.getDeclaredMethods()).anyMatch(ListenerMethods::isGuardedListener)) {
      return true;
    }
    return find(handler ? type : method, LISTENERS)
        .map(annotation -> annotation.getString("id"))
        .filter(id ->
            named.contains(ListenerDiscovery.ALL)
                || named.contains(id)
                || (!named.isEmpty() && id.contains("{")))
        .isPresent();
  }

  private static Optional<MergedAnnotation<Annotation>> find(
      AnnotatedElement element, List<String> types) {
    MergedAnnotations annotations = MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY);
    return types.stream().filter(annotations::isPresent).findFirst().map(annotations::get);
  }
}
