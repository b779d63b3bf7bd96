package io.baton.agent.internal.health;

import io.baton.agent.health.Verdict;
import io.baton.agent.internal.base.RuntimeServices;
import io.baton.agent.internal.protocol.CheckDefinition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Health checks that run only while the member is active, because they probe something that only
 * the active member runs. Failures are ignored until all checks have passed once. A member that is
 * passive or stopping is healthy. Thread-safe.
 *
 * <p>A check that fails on every member, such as a mistyped one, would let no start succeed. So
 * after an activation that ended with failing checks, the next one waits only for a limited time,
 * and then succeeds as unhealthy. The one after that waits in full again: its failure is what tells
 * the coordinators that moving the role to this member does not help.
 */
final class ActiveOnlyChecks implements HealthChecks {
  private static final CompletionStage<?> DONE = CompletableFuture.completedStage(null);

  private final HealthSettings settings;
  private final RuntimeServices runtime;
  private final Runnable onResult;
  private final Supplier<Optional<Duration>> waitLimit;
  private List<CheckDefinition> specChecks = List.of();
  private volatile @Nullable Activation activation;
  private boolean closed;
  private volatile boolean limitsNextWait;

  /** {@code waitLimit} returns empty if the start has to fail unless its checks pass. */
  ActiveOnlyChecks(
      HealthSettings settings,
      RuntimeServices runtime,
      Runnable onResult,
      Supplier<Optional<Duration>> waitLimit) {
    this.waitLimit = waitLimit;
    this.settings = settings;
    this.runtime = runtime;
    this.onResult = onResult;
  }

  /** The checks of one activation, from {@code onActive} until the member stops. */
  private final class Activation {
    private final CompletableFuture<Void> passed = new CompletableFuture<>();
    private final RunningChecks health = new RunningChecks(settings, runtime, this::handleResult);
    private volatile boolean overdue;
    private volatile boolean startedUnhealthy;

    void limitWait(Duration limit) {
      Runnable expire =
          () -> {
            overdue = true;
            handleResult();
          };
      var _ = runtime.io().schedule(expire, limit.toNanos(), TimeUnit.NANOSECONDS);
    }

    void begin() {
      health.start();
      handleResult();
    }

    /** Handles a check result. Results are reported only once all checks have passed. */
    private void handleResult() {
      boolean first = health.verdict().isHealthy() && !passed.isDone() && passed.complete(null);
      if (first || passed.isDone()) {
        onResult.run();
      } else if (overdue && health.verdict().isUnhealthy()) {
        // The failure is reported first, so that the member is never active and ready.
        startedUnhealthy = true;
        onResult.run();
        var _ = passed.complete(null);
      }
    }
  }

  @Override
  public void start() {}

  @Override
  public synchronized void setSpecChecks(List<CheckDefinition> checks) {
    specChecks = List.copyOf(checks);
    Activation current = activation;
    if (current == null) {
      runtime.io().execute(onResult);
    } else {
      current.health.setSpecChecks(checks);
    }
  }

  @Override
  public CompletionStage<?> onActivated(BooleanSupplier leaseEnded) {
    Activation previous;
    Activation next;
    synchronized (this) {
      if (closed || leaseEnded.getAsBoolean()) {
        return DONE;
      }
      previous = activation;
      next = newActivation();
    }
    if (previous != null) {
      previous.health.close();
    }
    next.begin();
    if (limitsNextWait) {
      waitLimit.get().ifPresent(next::limitWait);
    }
    return next.passed;
  }

  /** Restarts the checks. The service never stopped, so their results apply immediately. */
  @Override
  public void onResumed(BooleanSupplier idle) {
    Activation next;
    synchronized (this) {
      if (closed || activation != null || idle.getAsBoolean()) {
        return;
      }
      next = newActivation();
    }
    var _ = next.passed.complete(null);
    next.begin();
  }

  private synchronized Activation newActivation() {
    Activation next = new Activation();
    next.health.setSpecChecks(
        specChecks); // under the lock, so that it cannot overwrite a newer spec
    activation = next;
    return next;
  }

  /** Stops the checks, and unblocks an activation that is waiting for them to pass. */
  @Override
  public void onDeactivated(BooleanSupplier idle) {
    Activation previous;
    synchronized (this) {
      if (!idle.getAsBoolean()) {
        return;
      }
      previous = activation;
      activation = null;
    }
    if (previous != null) {
      limitsNextWait = previous.health.verdict().isUnhealthy() && !previous.startedUnhealthy;
      previous.health.close();
      var _ = previous.passed.complete(null);
      runtime.io().execute(onResult);
    }
  }

  @Override
  public String awaitedCheck() {
    Activation current = activation;
    return current == null || current.passed.isDone() ? "" : current.health.verdict().reason();
  }

  @Override
  public Verdict verdict() {
    Activation current = activation;
    return current == null || !(current.passed.isDone() || current.startedUnhealthy)
        ? Verdict.HEALTHY
        : current.health.verdict();
  }

  @Override
  public List<ProbeStatus> probes() {
    Activation current = activation;
    return current == null ? List.of() : current.health.probes();
  }

  @Override
  public void recordHeartbeat(String loop) {
    Activation current = activation;
    if (current != null) {
      current.health.recordHeartbeat(loop);
    } else if (!settings.loopMaxAges().containsKey(loop)) {
      throw ProgressRules.unknownLoop(loop);
    }
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    onDeactivated(() -> true);
  }
}
