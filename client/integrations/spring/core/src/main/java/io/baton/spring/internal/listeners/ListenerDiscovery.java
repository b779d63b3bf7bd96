package io.baton.spring.internal.listeners;

import io.baton.spring.internal.ConfigurationException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the application's listener containers and lifecycle beans. The listener registries of JMS,
 * Kafka, RabbitMQ and Pulsar share no type, so they are recognized by their methods.
 */
final class ListenerDiscovery {
  static final String ALL = "*";

  private final ListableBeanFactory beans;
  private final List<ManagedListener> all = new ArrayList<>();
  private final List<ManagedListener> registered = new ArrayList<>();

  @SuppressWarnings("IdentityHashMapUsage")
  private final Map<SmartLifecycle, ManagedListener> byBean = new IdentityHashMap<>();

  ListenerDiscovery(ListableBeanFactory beans) {
    this.beans = beans;
    beans.getBeansOfType(SmartLifecycle.class, false, false).forEach(this::inspect);
  }

  private void inspect(String name, SmartLifecycle bean) {
    if (call(bean, "getListenerContainerIds") instanceof Collection<?> ids) {
      for (String id : ids.stream().map(String::valueOf).sorted().toList()) {
        if (call(bean, "getListenerContainer", id) instanceof SmartLifecycle container) {
          registered.add(listenerOf(id, container));
        }
      }
    } else {
      listenerOf(name, bean);
    }
  }

  private ManagedListener listenerOf(String id, SmartLifecycle bean) {
    return byBean.computeIfAbsent(
        bean,
        any -> {
          ManagedListener listener = new ManagedListener(id, ListenerContainer.of(bean, beans));
          all.add(listener);
          return listener;
        });
  }

  /** Returns null if the bean has no such method. */
  private static @Nullable Object call(Object bean, String name, String... arguments) {
    Class<?>[] types = Stream.of(arguments).map(Object::getClass).toArray(Class<?>[]::new);
    Method method = ReflectionUtils.findMethod(bean.getClass(), name, types);
    return method == null ? null : ReflectionUtils.invokeMethod(method, bean, (Object[]) arguments);
  }

  /** Returns the containers in registries, and the lifecycle beans. */
  List<ManagedListener> all() {
    return List.copyOf(all);
  }

  /** Returns the containers in registries. */
  List<ManagedListener> registered() {
    return List.copyOf(registered);
  }

  /**
   * Returns the listeners that match one entry of a {@code while-active.listeners} property.
   *
   * @throws ConfigurationException if there is none
   */
  List<ManagedListener> named(String name, String property) {
    if (beans.containsBean(name) && beans.getBean(name) instanceof SmartLifecycle bean) {
      return List.of(listenerOf(name, bean));
    }
    List<ManagedListener> found = registered.stream().filter(each -> matches(each, name)).toList();
    if (!found.isEmpty()) {
      return found;
    }
    throw new ConfigurationException(
        property,
        beans.containsBean(name)
            ? name + ": this bean is not a SmartLifecycle"
            : name + ": there is no such listener or bean",
        "Name a SmartLifecycle bean, or a listener's id. The application's listeners are "
            + registered.stream().map(ManagedListener::id).toList()
            + ".");
  }

  private static boolean matches(ManagedListener listener, String name) {
    return name.equals(ALL)
        || name.equals(listener.id())
        || listener.container().mainListenerId().filter(name::equals).isPresent();
  }
}
