package io.baton.spring.internal.role;

import io.baton.agent.Agent;
import io.baton.spring.internal.GroupHandles;
import java.time.Duration;
import java.util.Comparator;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.Environment;

/**
 * Closes the agent when the application shuts down, and waits for guarded work and held locks.
 *
 * <p>The wait has a time limit, but the work may continue beyond it: Spring may wait for a job
 * again when it stops the executors, and JDBC ignores interrupts. So leases and locks stay renewed
 * until the work has ended or the JVM has exited.
 */
public final class GracefulShutdown implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(GracefulShutdown.class);

  private final Agent agent;
  private final Environment environment;

  /** Creates the shutdown step of an agent. */
  public GracefulShutdown(Agent agent, Environment environment) {
    this.agent = agent;
    this.environment = environment;
  }

  @Override
  public void run() {
    ShutdownTimes times = ShutdownTimes.of(environment, longestDemoteDeadline());
    // A mock of the agent returns null.
    Future<?> closed =
        Objects.requireNonNullElse(
            agent.closeAsync(times.interrupt()), CompletableFuture.completedFuture(true));
    try {
      closed.get(times.proceed().toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      LOG.warn(
          "Guarded work is still running or a lock is still held after {} ms. The shutdown"
              + " continues, and no other instance takes over until that work has ended or this"
              + " process has exited. To wait longer, raise baton.close-timeout",
          times.proceed().toMillis());
    } catch (ExecutionException e) {
      LOG.error("Closing the agent failed", e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private Duration longestDemoteDeadline() {
    return agent.groups().stream()
        .map(group -> GroupHandles.of(agent, group).demoteDeadline())
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }
}
