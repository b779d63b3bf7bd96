package io.baton.coordinator.ops;

import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.LogStatus;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.service.StateView;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Checks whether this coordinator is ready to serve requests. It is ready if it knows a leader, and applies within one second everything that was committed when the check started. <p>May be called from any thread, and blocks for up to {@link #PATIENCE_NANOS}.
 */
final class ReadinessProbe {
  static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long PAUSE_MILLIS = 20;

  private final CoordinatorApi api;
  private final Executor core;

  ReadinessProbe(CoordinatorApi api, Executor core) {
    this.api = api;
    this.core = core;
  }

  private record Indices(String leader, long applied, long committed) {}

  /**
   * Returns the reason why the coordinator is not ready, or empty if it is ready.
   */
  Optional<String> obstacle() throws InterruptedException {
    long deadline = System.nanoTime() + PATIENCE_NANOS;
    Optional<Indices> first = progress(deadline);
    if (first.isEmpty()) {
      return Optional.of("the core thread is busy");
    }
    Indices now = first.get();
    while (now.applied < first.get().committed && System.nanoTime() < deadline) {
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
      now = progress(deadline).orElse(now);
    }
    if (now.leader.isEmpty()) {
      return Optional.of("no coordinator leader is known");
    }
    return now.applied >= first.get().committed
        ? Optional.empty()
        : Optional.of(
            "the coordinator is behind: applied " + now.applied + " of " + first.get().committed + " entries");
  }

  private Optional<Indices> progress(long deadlineNanos) throws InterruptedException {
    CompletableFuture<Indices> answer = new CompletableFuture<>();
    core.execute(() -> api.read(false, ReadinessProbe::look, ResponseHandler.into(answer)));
    try {
      long left = Math.max(1, deadlineNanos - System.nanoTime());
      return Optional.of(answer.get(left, TimeUnit.NANOSECONDS));
    } catch (TimeoutException | ExecutionException e) {
      return Optional.empty();
    }
  }

  private static Indices look(StateView view) {
    LogStatus log = view.log();
    return new Indices(view.leader().leaderId(), log.appliedIndex(), log.committedIndex());
  }
}
