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
  private static final int FALL = 2;
  private static final CheckSettings OFTEN =
      CheckSettings.DEFAULT
          .every(Duration.ofMillis(500))
          .within(Duration.ofMillis(500))
          .counts(1, FALL);
  private static final Duration OLDEST = Duration.ofSeconds(3);
  private static final long ROUND_MILLIS = 200;

  private final EventPrinter events;
  private volatile boolean failing;
  private volatile boolean stalled;
  private final AtomicInteger failures = new AtomicInteger();

  SimulatedHealth(EventPrinter events) {
    this.events = events;
  }

  /** Registers the check and the loop with the agent's group. */
  void watchedBy(AgentBuilder builder) {
    builder.check("fit", this::check, OFTEN).progress(LOOP, OLDEST);
  }

  private void check() {
    if (!failing) {
      failures.set(0);
    } else {
      if (failures.incrementAndGet() == FALL) {
        events.print(AgentEvent.Kind.ILL, 0, Map.of());
      }
      throw new IllegalStateException("simulated health check failure");
    }
  }

  void ill(boolean now) {
    failing = now;
  }

  void hung(boolean now) {
    stalled = now;
  }

  /** Runs the monitored loop, which reports progress unless it is stalled. */
  void goRound(Agent agent) {
    try {
      while (true) {
        if (!stalled) {
          agent.progress(LOOP);
        }
        TimeUnit.MILLISECONDS.sleep(ROUND_MILLIS);
      }
    } catch (InterruptedException end) {
      Thread.currentThread().interrupt();
    }
  }
}
