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
 * Checks of something that runs only while the member is active. So do they, and they count from
 * when all have passed; a member that is passive or stopping is well. Guarded by itself.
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

  /** From one onActive to its end. */
  private final class Duty {
    private final CompletableFuture<Void> passed = new CompletableFuture<>();
    private final RunningChecks health = new RunningChecks(settings, runtime, this::look);

    void begin() {
      health.start();
      look();
    }

    /** Once they have passed, each word counts. */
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

  /** The service was running all along, so its checks start afresh and count at once. */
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
    next.health.ofSpec(ofSpec); // under the lock, or a newer one could come first
    duty = next;
    return next;
  }

  /** Whoever waits for them need not any more. */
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
      throw new IllegalArgumentException("progress: no loop " + loop + " is watched");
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
