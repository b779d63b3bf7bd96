package io.baton.spring.internal.listeners;

import io.baton.spring.internal.Callbacks;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ReflectionUtils;

/**
 * The message listeners, and other beans with a lifecycle, that run only while this instance is
 * active. The registries of JMS, Kafka, RabbitMQ and Pulsar share no type, so they are known by
 * their methods.
 */
final class PausedListeners {
  private static final String ALL = "*";
  private static final String AUTO_STARTUP = "autoStartup";

  private final List<SmartLifecycle> listeners;

  private PausedListeners(Collection<SmartLifecycle> listeners) {
    this.listeners = List.copyOf(listeners);
  }

  /**
   * Keeps those from starting with the application.
   *
   * @throws IllegalStateException one is not there, or starts whatever it is told
   */
  static PausedListeners named(List<String> names, ListableBeanFactory beans) {
    Set<SmartLifecycle> all = new LinkedHashSet<>();
    for (String name : names) {
      List<Object> found = find(name, beans);
      if (found.isEmpty()) {
        throw refusal(name, "there is no such listener or bean");
      }
      found.forEach(each -> all.add(heldBack(name, each)));
    }
    return new PausedListeners(all);
  }

  private static List<Object> find(String name, ListableBeanFactory beans) {
    if (beans.containsBean(name)) {
      return List.of(beans.getBean(name));
    }
    List<Object> found = new ArrayList<>();
    for (Object bean : beans.getBeansOfType(SmartLifecycle.class, false, false).values()) {
      if (call(bean, "getListenerContainerIds") instanceof Collection<?> ids) {
        ids.stream()
            .map(String::valueOf)
            .filter(id -> name.equals(ALL) || name.equals(id))
            .map(id -> Objects.requireNonNull(call(bean, "getListenerContainer", id)))
            .forEach(found::add);
      }
    }
    return found;
  }

  /** Null where it has no such method. */
  private static @Nullable Object call(Object bean, String name, String... arguments) {
    Class<?>[] types = Stream.of(arguments).map(Object::getClass).toArray(Class<?>[]::new);
    Method method = ReflectionUtils.findMethod(bean.getClass(), name, types);
    return method == null ? null : ReflectionUtils.invokeMethod(method, bean, (Object[]) arguments);
  }

  private static SmartLifecycle heldBack(String name, Object bean) {
    if (!(bean instanceof SmartLifecycle listener)) {
      throw refusal(name, "it is no SmartLifecycle");
    }
    BeanWrapper properties = PropertyAccessorFactory.forBeanPropertyAccess(listener);
    if (properties.isWritableProperty(AUTO_STARTUP)) {
      properties.setPropertyValue(AUTO_STARTUP, false);
    }
    if (listener.isAutoStartup() || listener.isRunning()) {
      throw refusal(name, "it starts by itself");
    }
    return listener;
  }

  private static IllegalStateException refusal(String name, String why) {
    return new IllegalStateException("baton.while-active.listeners: " + name + ": " + why);
  }

  boolean isEmpty() {
    return listeners.isEmpty();
  }

  List<SmartLifecycle> all() {
    return listeners;
  }

  /** Tells all of them, and then waits for all. */
  void stop() {
    listeners.stream().map(PausedListeners::stop).toList().forEach(CompletableFuture::join);
  }

  /** Is done when it has finished the message that it has, or has failed to stop. */
  static CompletableFuture<Boolean> stop(SmartLifecycle listener) {
    CompletableFuture<Boolean> end = new CompletableFuture<>();
    if (!listener.isRunning()
        || !Callbacks.runAndLogFailure(() -> listener.stop(() -> end.complete(true)))) {
      end.complete(false);
    }
    return end;
  }
}
