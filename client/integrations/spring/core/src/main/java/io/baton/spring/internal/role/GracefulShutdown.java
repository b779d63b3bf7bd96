package io.baton.spring.internal.role;

import io.baton.agent.Agent;
import io.baton.agent.runtime.AgentRuntime;
import io.baton.agent.runtime.BackgroundLog;
import java.time.Duration;
import java.util.Comparator;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.env.Environment;

/**
 * Shuts the agent down in three steps. It hands over the roles before anything else stops. After
 * the web server and the executors have stopped, it waits for the locks that were taken meanwhile.
 * It closes the agent after the application's beans have been destroyed: Spring creates
 * post-processors first, and so destroys them last.
 *
 * <p>Each wait has a time limit, but the work may continue beyond it: Spring may wait for a job
 * again when it stops the executors, and JDBC ignores interrupts. So leases and locks stay renewed
 * until the work has ended or the JVM has exited.
 */
public final class GracefulShutdown
    implements DestructionAwareBeanPostProcessor, PriorityOrdered, SmartLifecycle, DisposableBean {
  private static final Logger LOG = LoggerFactory.getLogger(GracefulShutdown.class);

  /** Longer than the agent waits for a coordinator to confirm the end of the session. */
  private static final Duration DISCONNECT_TIME = Duration.ofSeconds(3);

  private record Begun(Agent agent, ShutdownTimes times) {}

  private final Environment environment;
  private final Deque<AutoCloseable> owned = new ConcurrentLinkedDeque<>();
  private volatile @Nullable Begun begun;
  private volatile boolean timedOut;
  private volatile boolean running;
  private volatile boolean disconnected;

  /** Creates the shutdown steps of an application. */
  public GracefulShutdown(Environment environment) {
    this.environment = environment;
  }

  /**
   * Closes a resource in the last step, before those that were added earlier. Its bean must have no
   * destroy method.
   */
  public <T extends AutoCloseable> T closeLast(T resource) {
    owned.addFirst(resource);
    return resource;
  }

  /** Returns whether the application is shutting down. */
  public boolean hasBegun() {
    return begun != null;
  }

  /** Takes the first step. */
  public void begin(Agent agent) {
    begun = new Begun(agent, ShutdownTimes.of(environment, longestDemoteDeadline(agent)));
    awaitWork();
  }

  private void awaitWork() {
    Begun shutdown = begun;
    if (shutdown == null || timedOut) {
      return;
    }
    ShutdownTimes times = shutdown.times();
    timedOut = timesOut(shutdown.agent().handOver(times.interrupt()), times.proceed());
    if (timedOut) {
      BackgroundLog.submit(() ->
          LOG.warn(
              "Guarded work is still running or a lock is still held after {} ms. The shutdown"
                  + " continues, and no other instance takes over until that work has ended or this"
                  + " process has exited. To wait longer, raise baton.close-timeout",
              times.proceed().toMillis()));
    }
  }

  private void disconnect() {
    Begun shutdown = begun;
    if (shutdown != null && !disconnected) {
      disconnected = true;
      ShutdownTimes times = shutdown.times();
      Duration limit =
          timedOut && times.proceed().compareTo(DISCONNECT_TIME) < 0
              ? times.proceed()
              : DISCONNECT_TIME;
      var _ = timesOut(shutdown.agent().closeAsync(times.interrupt()), limit);
      BackgroundLog.flush();
    }
  }

  /** Waits for a step, which is null if the agent is a mock. */
  private static boolean timesOut(@Nullable Future<?> step, Duration limit) {
    try {
      if (step != null) {
        step.get(limit.toMillis(), TimeUnit.MILLISECONDS);
      }
    } catch (TimeoutException e) {
      return true;
    } catch (ExecutionException e) {
      BackgroundLog.submit(() -> LOG.error("Closing the agent failed", e.getCause()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return false;
  }

  @Override
  public void start() {
    running = true;
  }

  @Override
  public void stop() {
    running = false;
    awaitWork();
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  @Override
  public int getPhase() {
    return Integer.MIN_VALUE;
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  /**
   * Spring itself closes an agent or runtime that the application declares, which would end the
   * renewals.
   */
  @Override
  public boolean requiresDestruction(Object bean) {
    return (bean instanceof Agent || bean instanceof AgentRuntime) && !owned.contains(bean);
  }

  @Override
  public void postProcessBeforeDestruction(Object bean, String name) {
    Begun shutdown = begun;
    if (shutdown != null && (bean instanceof AgentRuntime || bean.equals(shutdown.agent()))) {
      disconnect();
    }
  }

  @Override
  public void destroy() throws Exception {
    try {
      disconnect();
    } finally {
      closeOwned();
    }
  }

  private void closeOwned() throws Exception {
    AutoCloseable next = owned.poll();
    if (next != null) {
      try {
        next.close();
      } finally {
        closeOwned();
      }
    }
  }

  private static Duration longestDemoteDeadline(Agent agent) {
    return agent.groups().stream()
        .map(group -> demoteDeadline(agent, group))
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  private static Duration demoteDeadline(Agent agent, String group) {
    try {
      return agent.group(group).demoteDeadline();
    } catch (IllegalArgumentException leftMeanwhile) {
      return Duration.ZERO;
    }
  }
}
