package io.baton.agent.internal.health;

import io.baton.agent.health.Verdict;
import io.baton.agent.internal.base.RuntimeServices;
import io.baton.agent.internal.protocol.CheckDefinition;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Health checks that run only while the member is active, because they probe something that only
 * the active member runs. Failures are ignored until all checks have passed once. A member that is
 * passive or stopping is healthy. Thread-safe.
 */
final class ActiveOnlyChecks implements HealthChecks {
  private static final CompletionStage<?> DONE = CompletableFuture.completedStage(null);

  private final HealthSettings settings;
  private final RuntimeServices runtime;
  private final Runnable onResult;
  private List<CheckDefinition> specChecks = List.of();
  private volatile @Nullable Activation activation;
  private boolean closed;

  ActiveOnlyChecks(HealthSettings settings, RuntimeServices runtime, Runnable onResult) {
    this.settings = settings;
    this.runtime = runtime;
    this.onResult = onResult;
  }

  /** The checks of one activation, from {@code onActive} until the member stops. */
  private final class Activation {
    private final CompletableFuture<Void> passed = new CompletableFuture<>();
    private final RunningChecks health = new RunningChecks(settings, runtime, this::handleResult);

    void begin() {
      health.start();
      handleResult();
    }

    /** Handles a check result. Results are reported only once all checks have passed. */
    private void handleResult() {
      boolean first = health.verdict().isHealthy() && !passed.isDone() && passed.complete(null);
      if (first || passed.isDone()) {
        onResult.run();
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
    boolean unused = next.passed.complete(null);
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
      previous.health.close();
      boolean unused = previous.passed.complete(null);
      runtime.io().execute(onResult);
    }
  }

  @Override
  public Verdict verdict() {
    Activation current = activation;
    return current == null || !current.passed.isDone() ? Verdict.HEALTHY : current.health.verdict();
  }

  @Override
  public List<ProbeStatus> probes() {
    Activation current = activation;
    return current == null ? List.of() : current.health.probes();
  }

  @Override
  public @Nullable Throwable causeOf(String why) {
    Activation current = activation;
    return current == null ? null : current.health.causeOf(why);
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
