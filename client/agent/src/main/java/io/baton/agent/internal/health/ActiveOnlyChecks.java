package io.baton.agent.internal.health;

import io.baton.agent.health.Verdict;
import io.baton.agent.internal.protocol.GroupCheck;
import io.baton.agent.internal.runtime.SharedRuntime;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Health checks that run only while the member is active, because they probe something that only the active member runs. Failures are ignored until all checks have passed once. A member that is passive or stopping is healthy. Thread-safe.
 */
final class ActiveOnlyChecks implements HealthChecks {
  private static final CompletionStage<?> DONE = CompletableFuture.completedStage(null);

  private final HealthSettings settings;
  private final SharedRuntime runtime;
  private final Runnable told;
  private List<GroupCheck> ofSpec = List.of();
  private volatile @Nullable Duty duty;
  private boolean closed;

  ActiveOnlyChecks(HealthSettings settings, SharedRuntime runtime, Runnable told) {
    this.settings = settings;
    this.runtime = runtime;
    this.told = told;
  }

  /**
   * The checks of one activation, from {@code onActive} until the member stops.
   */
  private final class Duty {
    private final CompletableFuture<Void> passed = new CompletableFuture<>();
    private final RunningChecks health = new RunningChecks(settings, runtime, this::look);

    void begin() {
      health.start();
      look();
    }

    /**
     * Handles a check result. Results are reported only once all checks have passed.
     */
    private void look() {
      boolean first =
          health.verdict().state() == Verdict.State.WELL
              && !passed.isDone()
              && passed.complete(null);
      if (first || passed.isDone()) {
        told.run();
      }
    }
  }

  @Override
  public void start() {}

  @Override
  public synchronized void ofSpec(List<GroupCheck> checks) {
    ofSpec = List.copyOf(checks);
    Duty present = duty;
    if (present == null) {
      runtime.io().execute(told);
    } else {
      present.health.ofSpec(checks);
    }
  }

  @Override
  public CompletionStage<?> begun(BooleanSupplier over) {
    Duty last;
    Duty next;
    synchronized (this) {
      if (closed || over.getAsBoolean()) {
        return DONE;
      }
      last = duty;
      next = newDuty();
    }
    if (last != null) {
      last.health.close();
    }
    next.begin();
    return next.passed;
  }

  /**
   * Restarts the checks. The service never stopped, so their results apply immediately.
   */
  @Override
  public void resumed(BooleanSupplier idle) {
    Duty next;
    synchronized (this) {
      if (closed || duty != null || idle.getAsBoolean()) {
        return;
      }
      next = newDuty();
    }
    boolean unused = next.passed.complete(null);
    next.begin();
  }

  private synchronized Duty newDuty() {
    Duty next = new Duty();
    next.health.ofSpec(ofSpec); // under the lock, so that it cannot overwrite a newer spec
    duty = next;
    return next;
  }

  /**
   * Stops the checks, and unblocks an activation that is waiting for them to pass.
   */
  @Override
  public void ended(BooleanSupplier idle) {
    Duty last;
    synchronized (this) {
      if (!idle.getAsBoolean()) {
        return;
      }
      last = duty;
      duty = null;
    }
    if (last != null) {
      last.health.close();
      boolean unused = last.passed.complete(null);
      runtime.io().execute(told);
    }
  }

  @Override
  public Verdict verdict() {
    Duty present = duty;
    return present == null || !present.passed.isDone() ? Verdict.WELL : present.health.verdict();
  }

  @Override
  public @Nullable Throwable causeOf(String why) {
    Duty present = duty;
    return present == null ? null : present.health.causeOf(why);
  }

  @Override
  public void moved(String loop) {
    Duty present = duty;
    if (present != null) {
      present.health.moved(loop);
    } else if (!settings.movements().containsKey(loop)) {
      throw new IllegalArgumentException("progress: no loop named " + loop + " is registered");
    }
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    ended(() -> true);
  }
}
