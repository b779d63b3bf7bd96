package io.baton.agent.internal.health;

import io.baton.agent.Resync;
import io.baton.agent.health.Verdict;
import io.baton.agent.internal.base.RuntimeServices;
import io.baton.agent.internal.protocol.CheckDefinition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Runs the health checks and the resync of a member in one group. Thread-safe. */
public final class MemberHealth implements AutoCloseable {
  /** Receives changes to the member's readiness. It may be called on any thread. */
  public interface Listener extends Resync.Progress {
    void changed(UnaryOperator<ReadinessEvaluator> change);

    /**
     * Called when a resync that started in the given {@linkplain MemberHealth#resyncGeneration
     * generation} has succeeded.
     */
    void resynced(long generation);

    /**
     * Returns how long a start may wait for checks that failed in the previous activation, before
     * it succeeds without them. Returns empty if it must not.
     */
    Optional<Duration> checkWaitLimit();
  }

  private final HealthChecks health;
  private final @Nullable ResyncLoop resync;
  private volatile UnaryOperator<Verdict> explanation = UnaryOperator.identity();

  /** Creates an instance, which runs nothing until {@link #start}. */
  public MemberHealth(
      String group, HealthSettings settings, RuntimeServices runtime, Listener listener) {
    // The listener gets a function that reads the current verdict, instead of the verdict itself.
    // Checks finish on different threads, so a verdict that was read earlier could overwrite a
    // newer one.
    Runnable onResult = () -> listener.changed(this::applyChecks);
    health =
        settings.whileActive()
            ? new ActiveOnlyChecks(settings, runtime, onResult, listener::checkWaitLimit)
            : new RunningChecks(settings, runtime, onResult);
    Resync task = settings.resync();
    resync =
        task == null ? null : new ResyncLoop(group, task, listener, runtime, listener::resynced);
  }

  /** Returns the evaluator updated with the current verdict of the checks. Never blocks. */
  public ReadinessEvaluator applyChecks(ReadinessEvaluator evaluator) {
    return evaluator.checks(explanation.apply(health.verdict()));
  }

  /** Lets a supervisor add to the verdict of the checks. The function must not block. */
  public void explainWith(UnaryOperator<Verdict> function) {
    explanation = function;
  }

  /** Delegates to {@link HealthChecks#probes}. */
  public List<ProbeStatus> probes() {
    return health.probes();
  }

  /** Delegates to {@link HealthChecks#onActivated}. */
  public CompletionStage<?> onActivated(BooleanSupplier leaseEnded) {
    return health.onActivated(leaseEnded);
  }

  /** Delegates to {@link HealthChecks#awaitedCheck}. */
  public String awaitedCheck() {
    return health.awaitedCheck();
  }

  /** Delegates to {@link HealthChecks#onDeactivated}. */
  public void onDeactivated(BooleanSupplier idle) {
    health.onDeactivated(idle);
  }

  /** Delegates to {@link HealthChecks#onResumed}. */
  public void onResumed(BooleanSupplier idle) {
    health.onResumed(idle);
  }

  /**
   * Replaces the checks that the group's spec defines. Never blocks, and does not call the listener
   * before it returns.
   */
  public void setSpecChecks(List<CheckDefinition> checks) {
    health.setSpecChecks(checks);
  }

  public void start() {
    health.start();
    resync();
  }

  /** Returns whether the member has to resync after each loss of its membership. */
  public boolean hasResync() {
    return resync != null;
  }

  /** Marks the data as outdated, because the membership has ended. */
  public void onMembershipEnded() {
    if (resync != null) {
      resync.invalidate();
    }
  }

  /**
   * Returns the current resync generation. The result of a resync that started in an earlier
   * generation is outdated.
   */
  public long resyncGeneration() {
    return resync == null ? 0 : resync.generation();
  }

  public void resync() {
    if (resync != null) {
      resync.run();
    }
  }

  public void recordHeartbeat(String loop) {
    health.recordHeartbeat(loop);
  }

  @Override
  public void close() {
    health.close();
    if (resync != null) {
      resync.close();
    }
  }
}
