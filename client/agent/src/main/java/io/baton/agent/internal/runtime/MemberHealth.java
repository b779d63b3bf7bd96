package io.baton.agent.internal.runtime;

import io.baton.agent.Resync;
import io.baton.agent.internal.protocol.GroupCheck;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Keeps watch over one group's member: its checks, and its resync. Any thread. */
final class MemberHealth implements AutoCloseable {
  /** What it changes, on any thread. */
  interface Listener extends Resync.Progress {
    void changed(UnaryOperator<Fitness> change);

    /**
     * A resync has brought what was wanted in that {@link MemberHealth#resyncGeneration
     * generation}.
     */
    void resynced(long generation);
  }

  private final HealthChecks health;
  private final @Nullable ResyncLoop resync;

  /** Watches nothing before {@link #start}. */
  MemberHealth(GroupSettings group, SharedRuntime runtime, Listener listener) {
    HealthSettings settings = group.health();
    // Asked when the word is taken, or an older one could come last.
    Runnable told = () -> listener.changed(this::checked);
    health =
        settings.whileActive()
            ? new HealthWhileActive(settings, runtime, told)
            : new Health(settings, runtime, told);
    Resync wanted = settings.resync();
    resync =
        wanted == null
            ? null
            : new ResyncLoop(group.group(), wanted, listener, runtime, listener::resynced);
  }

  /** What it has become by its checks; never blocks. */
  Fitness checked(Fitness fitness) {
    return fitness.checks(health.verdict());
  }

  /** As {@link HealthChecks#begun}. */
  CompletionStage<?> begun(BooleanSupplier over) {
    return health.begun(over);
  }

  /** As {@link HealthChecks#ended}. */
  void ended(BooleanSupplier idle) {
    health.ended(idle);
  }

  /** As {@link HealthChecks#resumed}. */
  void resumed(BooleanSupplier idle) {
    health.resumed(idle);
  }

  /** What a check threw where that is its reason; null: nothing, or it is nobody's reason. */
  @Nullable Throwable causeOf(String why) {
    return health.causeOf(why);
  }

  /** The group's spec has its members look at something else. Never blocks, and calls nobody. */
  void ofSpec(List<GroupCheck> checks) {
    health.ofSpec(checks);
  }

  void start() {
    health.start();
    resync();
  }

  /** Whether the member has to catch up after each loss of its membership. */
  boolean resyncs() {
    return resync != null;
  }

  /** The membership has ended: the data may be out of date. */
  void left() {
    if (resync != null) {
      resync.outdate();
    }
  }

  /** One that began in an earlier generation has brought what is out of date. */
  long resyncGeneration() {
    return resync == null ? 0 : resync.generation();
  }

  void resync() {
    if (resync != null) {
      resync.run();
    }
  }

  void moved(String loop) {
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
