package io.baton.spring;

import io.baton.agent.Agent;
import io.baton.agent.Readiness;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextStartedEvent;
import org.springframework.core.Ordered;

/**
 * The member is a candidate while the application accepts traffic, and hands over as the first
 * thing at its end: executors, pools and the web server are all still there. A context that is
 * stopped, to be started again, hands over as well.
 */
final class AgentLifecycle
    implements ApplicationListener<ApplicationEvent>, Ordered, SmartLifecycle {
  private static final String STOPPED = "the application is stopped";

  private final Agent agent;
  private final String group;
  private final ApplicationContext own;
  private final ApplicationRole role;
  private volatile boolean accepting;
  private volatile boolean running;
  private volatile boolean closed;

  AgentLifecycle(Agent agent, String group, ApplicationContext own, ApplicationRole role) {
    this.role = role;
    this.agent = agent;
    this.group = group;
    this.own = own;
  }

  /** The events of children, such as the management port's context, come here too. */
  @Override
  public void onApplicationEvent(ApplicationEvent event) {
    if (event instanceof ContextClosedEvent end && end.getApplicationContext().equals(own)) {
      closed = true;
      agent.close();
    } else if (event instanceof ContextStartedEvent) {
      role.stopListenersUnlessActive();
    } else if (event instanceof AvailabilityChangeEvent<?> change && !isOfAChild(change)) {
      follow(change);
    }
  }

  private boolean isOfAChild(ApplicationEvent event) {
    return event.getSource() instanceof ApplicationContext source && !source.equals(own);
  }

  /**
   * A context that closes refuses traffic first. That is no illness, which would be counted as a
   * failover.
   */
  private void follow(AvailabilityChangeEvent<?> change) {
    if (change.getState() == ReadinessState.ACCEPTING_TRAFFIC) {
      accepting = true;
      agent.setReadiness(group, Readiness.READY);
    } else if (change.getState() == ReadinessState.REFUSING_TRAFFIC) {
      accepting = false;
      agent.setReadiness(group, Readiness.SYNCING, "the application refuses traffic");
    }
  }

  @Override
  public void start() {
    role.stopListenersUnlessActive();
    running = true;
    if (accepting) {
      agent.setReadiness(group, Readiness.READY);
    }
  }

  @Override
  public void stop() {
    running = false;
    if (!closed) {
      agent.setReadiness(group, Readiness.SYNCING, STOPPED);
      agent.resign(group, STOPPED);
    }
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }
}
