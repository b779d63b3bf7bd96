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

/** Keeps watch over one group's member: its checks, and its resync. Any thread. */
public final class MemberHealth implements AutoCloseable {
  /** What it changes, on any thread. */
  public interface Listener extends Resync.Progress {
    void changed(UnaryOperator<ReadinessEvaluator> change);

    /**
     * A resync has brought what was wanted in that {@link MemberHealth#resyncGeneration
     * generation}.
     */
    void resynced(long generation);
  }

  private final HealthChecks health;
  private final @Nullable ResyncLoop resync;

  /** Watches nothing before {@link #start}. */
  public MemberHealth(GroupSettings group, SharedRuntime runtime, Listener listener) {
    HealthSettings settings = group.health();
    // Asked when the word is taken, or an older one could come last.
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

  /** What it has become by its checks; never blocks. */
  public ReadinessEvaluator checked(ReadinessEvaluator fitness) {
    return fitness.checks(health.verdict());
  }

  /** As {@link HealthChecks#begun}. */
  public CompletionStage<?> begun(BooleanSupplier over) {
    return health.begun(over);
  }

  /** As {@link HealthChecks#ended}. */
  public void ended(BooleanSupplier idle) {
    health.ended(idle);
  }

  /** As {@link HealthChecks#resumed}. */
  public void resumed(BooleanSupplier idle) {
    health.resumed(idle);
  }

  /** What a check threw where that is its reason; null: nothing, or it is nobody's reason. */
  public @Nullable Throwable causeOf(String why) {
    return health.causeOf(why);
  }

  /** The group's spec has its members look at something else. Never blocks, and calls nobody. */
  public void ofSpec(List<GroupCheck> checks) {
    health.ofSpec(checks);
  }

  public void start() {
    health.start();
    resync();
  }

  /** Whether the member has to catch up after each loss of its membership. */
  public boolean resyncs() {
    return resync != null;
  }

  /** The membership has ended: the data may be out of date. */
  public void left() {
    if (resync != null) {
      resync.outdate();
    }
  }

  /** One that began in an earlier generation has brought what is out of date. */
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
