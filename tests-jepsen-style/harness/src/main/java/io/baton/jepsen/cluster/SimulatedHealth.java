package io.baton.jepsen.cluster;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.health.CheckSettings;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Simulates the health of the test service with a check that fails on command and a monitored loop
 * that stalls on command. The loop runs on its own thread.
 */
final class SimulatedHealth {
  private static final String LOOP = "loop";
  private static final int FAILURE_THRESHOLD = 2;
  private static final CheckSettings CHECK_SETTINGS =
      new CheckSettings(Duration.ofMillis(500), Duration.ofMillis(500), 1, FAILURE_THRESHOLD);
  private static final Duration PROGRESS_TIMEOUT = Duration.ofSeconds(3);
  private static final long LOOP_INTERVAL_MILLIS = 200;

  private final EventPrinter events;
  private volatile boolean failing;
  private volatile boolean stalled;
  private final AtomicInteger failures = new AtomicInteger();

  SimulatedHealth(EventPrinter events) {
    this.events = events;
  }

  /** Registers the check and the loop with the agent's group. */
  void register(AgentBuilder builder) {
    builder.check("fit", this::check, CHECK_SETTINGS).progress(LOOP, PROGRESS_TIMEOUT);
  }

  private void check() {
    if (!failing) {
      failures.set(0);
    } else {
      if (failures.incrementAndGet() == FAILURE_THRESHOLD) {
        events.print(AgentEvent.Kind.ILL, 0, Map.of());
      }
      throw new IllegalStateException("simulated health check failure");
    }
  }

  void setFailing(boolean value) {
    failing = value;
  }

  void setStalled(boolean value) {
    stalled = value;
  }

  /** Runs the monitored loop, which reports progress unless it is stalled. */
  void runLoop(Agent agent) {
    try {
      while (true) {
        if (!stalled) {
          agent.group().progress(LOOP);
        }
        TimeUnit.MILLISECONDS.sleep(LOOP_INTERVAL_MILLIS);
      }
    } catch (InterruptedException end) {
      Thread.currentThread().interrupt();
    }
  }
}
