package io.baton.spring.internal;

import io.baton.agent.Agent;
import io.baton.agent.watch.GroupUpdate;
import io.baton.agent.watch.GroupWatch;
import java.util.ArrayList;
import java.util.List;
import org.springframework.context.ApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.GenericApplicationListener;
import org.springframework.context.event.GenericApplicationListenerAdapter;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.ResolvableType;

/**
 * Publishes each {@link GroupUpdate} of the application's groups as an event. It subscribes only if
 * a listener names that type, so that other applications cause no traffic. Thread-safe.
 */
public final class GroupUpdateEvents implements SmartLifecycle {
  private final Agent agent;
  private final ConfiguredGroups groups;
  private final ApplicationContext context;
  private final List<GroupWatch> watches = new ArrayList<>();

  /** Creates the publisher of one application. */
  public GroupUpdateEvents(Agent agent, ConfiguredGroups groups, ApplicationContext context) {
    this.agent = agent;
    this.groups = groups;
    this.context = context;
  }

  @Override
  public synchronized void start() {
    if (watches.isEmpty() && hasListener()) {
      for (ConfiguredGroups.Membership each : groups.all()) {
        watches.add(agent.group(each.group()).subscribe(context::publishEvent));
      }
    }
  }

  /** A listener for all events does not count. */
  private boolean hasListener() {
    return context instanceof AbstractApplicationContext known
        && known.getApplicationListeners().stream()
            .map(GenericApplicationListenerAdapter::new)
            .anyMatch(each -> accepts(each, GroupUpdate.class) && !accepts(each, Void.class));
  }

  private static boolean accepts(GenericApplicationListener listener, Class<?> payload) {
    return listener.supportsEventType(
        ResolvableType.forClassWithGenerics(PayloadApplicationEvent.class, payload));
  }

  @Override
  public synchronized void stop() {
    watches.forEach(GroupWatch::close);
    watches.clear();
  }

  @Override
  public synchronized boolean isRunning() {
    return !watches.isEmpty();
  }
}
