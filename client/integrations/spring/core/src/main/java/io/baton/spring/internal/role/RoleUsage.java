package io.baton.spring.internal.role;

import io.baton.spring.BecameActive;
import io.baton.spring.internal.ConfiguredGroups;
import io.baton.spring.internal.guard.OnlyWhileActiveProcessor;
import io.baton.spring.internal.guard.TaskGuard;
import java.util.List;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.GenericApplicationListenerAdapter;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.ResolvableType;

/** Finds the work that is bound to a role, besides role methods and message listeners. */
record RoleUsage(ConfiguredGroups groups, ConfigurableApplicationContext context) {
  boolean existsIn(ConfiguredGroups.Membership membership) {
    return context.getBeansOfType(OnlyWhileActiveProcessor.class, false, false).values().stream()
            .anyMatch(processor -> processor.guards(membership.group()))
        || context.getBeansOfType(TaskGuard.class, false, false).values().stream()
            .anyMatch(tasks -> tasks.guards(membership.group()))
        || (membership.equals(groups.defaultGroup()) && hasPromotionListener());
  }

  /** A listener that takes every event, as many of Spring's own do, does not count. */
  private boolean hasPromotionListener() {
    return context instanceof AbstractApplicationContext registry
        && List.copyOf(registry.getApplicationListeners()).stream()
            .map(GenericApplicationListenerAdapter::new)
            .anyMatch(each -> takes(each, BecameActive.class) && !takes(each, Void.class));
  }

  private static boolean takes(GenericApplicationListenerAdapter listener, Class<?> payload) {
    return listener.supportsEventType(
        ResolvableType.forClassWithGenerics(PayloadApplicationEvent.class, payload));
  }
}
