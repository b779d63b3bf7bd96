package io.baton.coordinator.ops;

import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.service.port.LogStatus;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * Checks whether this coordinator is ready to serve requests. It is ready if it is a voter, knows a
 * leader, and applies within one second everything that was committed when the check started.
 *
 * <p>May be called from any thread, and blocks for up to {@link #TIMEOUT_NANOS}.
 */
final class ReadinessProbe {
  static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long POLL_INTERVAL_MILLIS = 20;

  private final CoordinatorApi api;
  private final Executor core;
  private final BooleanSupplier isVoter;

  ReadinessProbe(CoordinatorApi api, Executor core, BooleanSupplier isVoter) {
    this.isVoter = isVoter;
    this.api = api;
    this.core = core;
  }

  private record Indices(String leader, boolean reported, long applied, long committed) {}

  /** Returns the reason why the coordinator is not ready, or empty if it is ready. */
  Optional<String> notReadyReason() throws InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT_NANOS;
    Optional<Indices> first = readIndices(deadline);
    if (first.isEmpty()) {
      return Optional.of("the core thread is busy");
    }
    Indices current = first.get();
    while (current.applied < first.get().committed && System.nanoTime() < deadline) {
      TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MILLIS);
      current = readIndices(deadline).orElse(current);
    }
    if (current.leader.isEmpty()) {
      return Optional.of("no coordinator leader is known");
    }
    // A rolling restart must not stop the next coordinator while this one cannot vote.
    if (!isVoter.getAsBoolean()) {
      return Optional.of("the coordinator is not a voter");
    }
    if (!first.get().reported) {
      return Optional.of("the leader has not reported its commit index yet");
    }
    return current.applied >= first.get().committed
        ? Optional.empty()
        : Optional.of(
            "the coordinator is behind: applied "
                + current.applied
                + " of "
                + first.get().committed
                + " entries");
  }

  private Optional<Indices> readIndices(long deadlineNanos) throws InterruptedException {
    CompletableFuture<Indices> result = new CompletableFuture<>();
    core.execute(() -> api.read(false, ReadinessProbe::indicesOf, ResponseHandler.into(result)));
    try {
      long remainingNanos = Math.max(1, deadlineNanos - System.nanoTime());
      return Optional.of(result.get(remainingNanos, TimeUnit.NANOSECONDS));
    } catch (TimeoutException | ExecutionException e) {
      return Optional.empty();
    }
  }

  private static Indices indicesOf(StateView view) {
    boolean reported = view.hasLeaderReported(); // first, so that the status includes the report
    LogStatus log = view.log();
    return new Indices(
        view.leader().leaderId(), reported, log.appliedIndex(), log.committedIndex());
  }
}
