package io.baton.spring.internal.listeners;

import io.baton.spring.OnlyWhileActive;
import io.baton.spring.internal.ConfigurationException;
import io.baton.spring.internal.ConfiguredGroups;
import io.baton.spring.internal.ExtendedProperties;
import io.baton.spring.internal.LeaseGuard;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * Assigns the application's listeners to groups, by annotation and by property, and checks that
 * they are safe to hand over. This happens once, before any lifecycle bean starts.
 */
final class ListenerCatalog {
  private static final String AUTO_STARTUP = "autoStartup";

  private final ConfiguredGroups groups;
  private final LeaseGuard guard;
  private final ListableBeanFactory beans;
  private final GuardedListenerMethods guardedMethods;
  private final ExtendedProperties settings;
  private final Map<String, GroupListeners> byGroup = new LinkedHashMap<>();
  private boolean assigned;

  ListenerCatalog(
      ConfiguredGroups groups,
      LeaseGuard guard,
      ListableBeanFactory beans,
      GuardedListenerMethods guardedMethods,
      ExtendedProperties settings) {
    this.settings = settings;
    this.groups = groups;
    this.guard = guard;
    this.beans = beans;
    this.guardedMethods = guardedMethods;
    groups.all().forEach(each -> byGroup.put(each.group(), new GroupListeners(guard)));
  }

  synchronized GroupListeners listenersOf(String group) {
    if (!assigned) {
      assigned = true;
      assignAll();
    }
    return group(group);
  }

  private GroupListeners group(String name) {
    return Objects.requireNonNull(byGroup.get(name), name);
  }

  private void assignAll() {
    ListenerDiscovery discovery = new ListenerDiscovery(beans);
    Map<ManagedListener, String> groupOf = new LinkedHashMap<>();
    for (ManagedListener listener : discovery.all()) {
      for (Method method : listener.container().handlerMethods()) {
        annotatedGroup(method).ifPresent(group -> claim(groupOf, listener, group));
      }
    }
    Map<ManagedListener, String> named = named(discovery, groupOf);
    Set<ManagedListener> inStartOrder = new LinkedHashSet<>(named.keySet());
    inStartOrder.addAll(groupOf.keySet());
    for (ManagedListener listener : inStartOrder) {
      String group = groupOf.getOrDefault(listener, named.get(listener));
      // If a listener has autoStartup=false and is assigned by annotation only, it stays stopped
      // until other code starts it.
      boolean starts =
          named.containsKey(listener) || listener.container().lifecycle().isAutoStartup();
      manage(listener, group(Objects.requireNonNull(group)), starts);
    }
    interceptDeliveries(discovery);
    guardedMethods.verify(discovery.registered());
  }

  private void interceptDeliveries(ListenerDiscovery discovery) {
    String property = "baton.listeners.on-every-instance";
    for (String name : settings.listeners().onEveryInstance()) {
      for (ManagedListener listener : discovery.named(name, property)) {
        if (!listener.isIntercepted() && !name.equals(ListenerDiscovery.ALL)) {
          throw new ConfigurationException(
              property,
              name + ": Baton does not see the deliveries of this kind of container",
              "Remove the entry, and let the listener catch NotActiveException.");
        }
        listener.runOnEveryInstance();
      }
    }
    for (ManagedListener listener : discovery.all()) {
      ListenerContainer container = listener.container();
      if (listener.isIntercepted() && !container.lifecycle().isRunning()) {
        if (listener.group() == null && container.isBroadcast()) {
          listener.runOnEveryInstance();
        }
        container.intercept(new DeliveryGate(listener, guard, this::group));
      }
    }
  }

  private Optional<String> annotatedGroup(Method method) {
    return Optional.ofNullable(
            AnnotatedElementUtils.findMergedAnnotation(method, OnlyWhileActive.class))
        .map(annotation -> groups.named(annotation.group(), method).group());
  }

  /**
   * Returns the listeners that the properties name, in that order, each with its group. A group
   * that is named explicitly for a listener takes precedence over a wildcard.
   */
  private Map<ManagedListener, String> named(
      ListenerDiscovery discovery, Map<ManagedListener, String> explicit) {
    Map<ManagedListener, String> named = new LinkedHashMap<>();
    for (ConfiguredGroups.Membership each : groups.all()) {
      for (String name : each.settings().whileActive().listeners()) {
        for (ManagedListener listener :
            discovery.named(name, each.prefix() + ".while-active.listeners")) {
          named.putIfAbsent(listener, each.group());
          if (!name.equals(ListenerDiscovery.ALL)) {
            claim(explicit, listener, each.group());
          }
        }
      }
    }
    return named;
  }

  private static void claim(
      Map<ManagedListener, String> groupOf, ManagedListener listener, String group) {
    String other = groupOf.putIfAbsent(listener, group);
    if (other != null && !other.equals(group)) {
      throw new ConfigurationException(
          describe(listener),
          "it is assigned to two groups, " + other + " and " + group,
          "Use the same group in its @OnlyWhileActive annotations and in the properties.");
    }
  }

  private void manage(ManagedListener listener, GroupListeners group, boolean starts) {
    SmartLifecycle lifecycle = listener.container().lifecycle();
    BeanWrapper properties = PropertyAccessorFactory.forBeanPropertyAccess(lifecycle);
    if (properties.isWritableProperty(AUTO_STARTUP)) {
      properties.setPropertyValue(AUTO_STARTUP, false);
    }
    if (lifecycle.isAutoStartup() || lifecycle.isRunning()) {
      throw new ConfigurationException(
          describe(listener),
          "it starts by itself, so it would also run on a passive instance",
          "Make its isAutoStartup() return false, and do not start it during initialization.");
    }
    listener.assign(group);
    Optional<ListenerContainer.Hazard> hazard = listener.hazard();
    if (hazard.isPresent()) {
      throw new ConfigurationException(
          describe(listener), hazard.get().problem(), hazard.get().fix());
    }
    if (starts) {
      group.add(listener);
    }
  }

  /** Names the listener, and also its method, because generated ids are not descriptive. */
  private static String describe(ManagedListener listener) {
    String method =
        listener.container().handlerMethods().stream()
            .findFirst()
            .map(it -> " (" + it.getDeclaringClass().getSimpleName() + "." + it.getName() + ")")
            .orElse("");
    return "Listener \"" + listener.id() + "\"" + method;
  }
}
