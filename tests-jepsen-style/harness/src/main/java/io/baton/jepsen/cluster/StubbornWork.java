package io.baton.jepsen.cluster;

import io.baton.agent.Lease;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/**
 * A batch that runs for a fixed time, and heeds neither its leases nor an interrupt. It reports
 * each step, so that a checker sees a successor that starts beside it.
 */
final class StubbornWork {
  private static final Duration STEP = Duration.ofMillis(100);

  private final List<Lease> leases;
  private final CompletableFuture<Void> done = new CompletableFuture<>();

  StubbornWork(List<Lease> leases, long millis, EventPrinter events) {
    this.leases = List.copyOf(leases);
    long end = System.nanoTime() + Duration.ofMillis(millis).toNanos();
    AgentMain.startDaemon("stubborn-work", () -> run(end, events));
  }

  private void run(long endNanos, EventPrinter events) {
    while (System.nanoTime() - endNanos < 0) {
      leases.forEach(lease -> events.print(AgentEvent.Kind.WORKED, lease, Map.of()));
      LockSupport.parkNanos(STEP.toNanos());
    }
    done.complete(null);
  }

  boolean isDone() {
    return done.isDone();
  }

  /** Returns whether the batch is still running under one of these leases. */
  boolean runsUnder(List<Lease> stopping) {
    return !isDone() && stopping.stream().anyMatch(leases::contains);
  }

  /** Waits for the end of the batch, even if interrupted. */
  void join() {
    done.join();
  }
}
