package io.baton.agent.internal.health;

import io.baton.agent.Resync;
import io.baton.agent.internal.protocol.GroupCheck;
import io.baton.agent.internal.runtime.GroupSettings;
import io.baton.agent.internal.runtime.SharedRuntime;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs the health checks and the resync of a member in one group. Thread-safe.
 */
public final class MemberHealth implements AutoCloseable {
  /**
   * Receives changes to the member's readiness. It may be called on any thread.
   */
  public interface Listener extends Resync.Progress {
    void changed(UnaryOperator<ReadinessEvaluator> change);

    /**
     * Called when a resync that started in the given {@linkplain MemberHealth#resyncGeneration generation} has succeeded.
     */
    void resynced(long generation);
  }

  private final HealthChecks health;
  private final @Nullable ResyncLoop resync;

  /**
   * Creates an instance, which runs nothing until {@link #start}.
   */
  public MemberHealth(GroupSettings group, SharedRuntime runtime, Listener listener) {
    HealthSettings settings = group.health();
    // The verdict is read when the listener applies the change, so that an older verdict cannot
    // overwrite a newer one.
    Runnable told = () -> listener.changed(this::checked);
    health =
        settings.whileActive()
            ? new ActiveOnlyChecks(settings, runtime, told)
            : new RunningChecks(settings, runtime, told);
    Resync wanted = settings.resync();
    resync =
        wanted == null
            ? null
            : new ResyncLoop(group.group(), wanted, listener, runtime, listener::resynced);
  }

  /**
   * Returns the evaluator updated with the current verdict of the checks. Never blocks.
   */
  public ReadinessEvaluator checked(ReadinessEvaluator fitness) {
    return fitness.checks(health.verdict());
  }

  /**
   * Delegates to {@link HealthChecks#begun}.
   */
  public CompletionStage<?> begun(BooleanSupplier over) {
    return health.begun(over);
  }

  /**
   * Delegates to {@link HealthChecks#ended}.
   */
  public void ended(BooleanSupplier idle) {
    health.ended(idle);
  }

  /**
   * Delegates to {@link HealthChecks#resumed}.
   */
  public void resumed(BooleanSupplier idle) {
    health.resumed(idle);
  }

  /**
   * Returns the exception of the check that is unhealthy for the given reason, or null if there is none.
   */
  public @Nullable Throwable causeOf(String why) {
    return health.causeOf(why);
  }

  /**
   * Replaces the checks that the group's spec defines. Never blocks, and does not call the listener before it returns.
   */
  public void ofSpec(List<GroupCheck> checks) {
    health.ofSpec(checks);
  }

  public void start() {
    health.start();
    resync();
  }

  /**
   * Returns whether the member has to resync after each loss of its membership.
   */
  public boolean resyncs() {
    return resync != null;
  }

  /**
   * Marks the data as outdated, because the membership has ended.
   */
  public void left() {
    if (resync != null) {
      resync.outdate();
    }
  }

  /**
   * Returns the current resync generation. The result of a resync that started in an earlier generation is outdated.
   */
  public long resyncGeneration() {
    return resync == null ? 0 : resync.generation();
  }

  public void resync() {
    if (resync != null) {
      resync.run();
    }
  }

  public void moved(String loop) {
    health.moved(loop);
  }

  @Override
  public void close() {
    health.close();
    if (resync != null) {
      resync.close();
    }
  }
}
