package io.baton.spring.internal.role;

import io.baton.agent.Agent;
import io.baton.agent.Readiness;
import io.baton.agent.ReportableException;
import io.baton.spring.internal.ConfiguredGroups;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextStartedEvent;
import org.springframework.core.Ordered;

/**
 * Ties the agent to the application's lifecycle. The member is a candidate while the application
 * accepts traffic. The member hands over its leases as the first step of the shutdown, while
 * executors, pools and the web server still run. The leases are also handed over if the context is
 * only stopped, to be restarted later, including those of groups that were joined at runtime.
 *
 * <p>An application whose runner is a worker's loop never accepts traffic, and such a runner cannot
 * be told from a slow one. So the member waits for the runners only for a limited time, unless the
 * application itself has refused traffic.
 */
public final class AgentLifecycle
    implements ApplicationListener<ApplicationEvent>, Ordered, SmartLifecycle {
  private static final String STOPPED = "the application is stopped";
  private static final String REFUSING = "the application refuses traffic";
  private static final long RUNNER_WAIT_SECONDS = 10;
  private static final String REFRESHED =
      "org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent";
  private static final Logger LOG = LoggerFactory.getLogger(AgentLifecycle.class);

  private final Agent agent;
  private final List<String> groups;
  private final ApplicationContext context;
  private final ApplicationRoles roles;
  private final Runnable afterReady;
  private final Runnable shutdown;
  private final CountDownLatch readinessKnown = new CountDownLatch(1);
  private volatile boolean accepting;
  private volatile boolean running;
  private volatile boolean stopped;
  private volatile boolean closed;

  /**
   * Creates the lifecycle bean.
   *
   * @param afterReady runs each time the member has become a candidate
   * @param shutdown hands over the roles
   */
  public AgentLifecycle(
      Agent agent,
      ConfiguredGroups groups,
      ApplicationContext context,
      ApplicationRoles roles,
      Runnable afterReady,
      Runnable shutdown) {
    this.agent = agent;
    this.groups = groups.all().stream().map(ConfiguredGroups.Membership::group).toList();
    this.context = context;
    this.roles = roles;
    this.afterReady = afterReady;
    this.shutdown = shutdown;
    if (agent.group(groups.defaultGroup().group()) == null) {
      throw new IllegalStateException(
          "the Agent bean is a mock without a group handle; use the test kit's FakeAgent");
    }
  }

  /**
   * Handles lifecycle and availability events. Spring also delivers the events of child contexts
   * here, such as the context of the management port.
   */
  @Override
  public void onApplicationEvent(ApplicationEvent event) {
    if (event instanceof ContextClosedEvent end && end.getApplicationContext().equals(context)) {
      closed = true;
      readinessKnown.countDown();
      shutdown.run();
    } else if (event instanceof ContextStartedEvent) {
      roles.stopListenersUnlessActive();
    } else if (event instanceof ApplicationStartedEvent started
        && started.getApplicationContext().equals(context)) {
      Thread.ofPlatform().daemon().name("baton-startup").start(this::awaitRunners);
    } else if (event.getClass().getName().equals(REFRESHED)) {
      roles.afterRefresh();
    } else if (event instanceof AvailabilityChangeEvent<?> change && !isFromChild(change)) {
      follow(change);
    }
  }

  private boolean isFromChild(ApplicationEvent event) {
    return event.getSource() instanceof ApplicationContext source && !source.equals(context);
  }

  /**
   * Updates the member's readiness from the application's. Refusing traffic is not reported as
   * UNHEALTHY, because a closing context refuses traffic first, and every shutdown would then count
   * as a failover.
   */
  private void follow(AvailabilityChangeEvent<?> change) {
    if (change.getState() instanceof ReadinessState state) {
      setReadiness(state);
      if (state == ReadinessState.ACCEPTING_TRAFFIC) {
        afterReady.run();
      }
    }
  }

  private synchronized void setReadiness(ReadinessState state) {
    readinessKnown.countDown();
    accepting = state == ReadinessState.ACCEPTING_TRAFFIC;
    if (accepting) {
      becomeCandidate();
    } else {
      becomeUnready(REFUSING);
    }
  }

  private void awaitRunners() {
    try {
      if (!readinessKnown.await(RUNNER_WAIT_SECONDS, TimeUnit.SECONDS)) {
        assumeReady();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void assumeReady() {
    if (readinessKnown.getCount() > 0) {
      LOG.info(
          "The application's runners have not returned after {} s, so this instance becomes a"
              + " candidate now. A runner that must finish first can publish ReadinessState.REFUSING_TRAFFIC",
          RUNNER_WAIT_SECONDS);
      accepting = true;
      if (running) {
        becomeCandidate();
      }
    }
  }

  /** Returns whether the application is ready for a role. */
  public boolean isReady() {
    return accepting;
  }

  /**
   * Throws if the application refuses traffic while it holds a lease of the group, unless it is
   * closing. Without a lease it is only not ready, so that it is not even a last resort.
   */
  public void requireAcceptingIfActive(String group) throws ReportableException {
    if (!accepting && !closed && !agent.group(group).leases().isEmpty()) {
      throw new ReportableException(REFUSING);
    }
  }

  private void becomeCandidate() {
    groups.forEach(group -> agent.group(group).ready());
  }

  private void becomeUnready(String reason) {
    groups.forEach(group -> agent.group(group).setReadiness(Readiness.SYNCING, reason));
  }

  @Override
  public void start() {
    roles.stopListenersUnlessActive();
    running = true;
    if (stopped) {
      stopped = false;
      agent.resume();
    }
    if (accepting) {
      becomeCandidate();
      afterReady.run();
    }
  }

  @Override
  public void stop() {
    running = false;
    if (!closed) {
      becomeUnready(STOPPED);
      agent.withdraw(STOPPED);
      stopped = true;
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
