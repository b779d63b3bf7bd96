package io.baton.dbscheduler;

import com.github.kagkarlsson.scheduler.Scheduler;
import io.baton.agent.internal.lock.ThreadGrants;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.Locks;
import io.baton.dbscheduler.PickedExecutions.Watched;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Detects dead executions by trying to acquire the {@linkplain Watched lock} of each one that is
 * picked. Only the thread of the {@link DeadNodeMonitor} uses it.
 */
final class DeadNodeDetector {
  /**
   * The delay before an execution that its handler left unchanged is passed to the handler again.
   * It is also the maximum retry delay.
   */
  private static final long MAX_DELAY_NANOS = TimeUnit.MINUTES.toNanos(5);

  /** The retry delay after a handler's first failure. It doubles with each further failure. */
  private static final long INITIAL_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private record Backoff(long sinceNanos, long nanos) {
    static final Backoff NONE = new Backoff(0, 0);

    boolean hasElapsed() {
      return nanos == 0 || System.nanoTime() - sinceNanos >= nanos;
    }

    Backoff next(boolean failed) {
      long doubled = Math.min(Math.max(INITIAL_DELAY_NANOS, 2 * nanos), MAX_DELAY_NANOS);
      return new Backoff(System.nanoTime(), failed ? doubled : MAX_DELAY_NANOS);
    }
  }

  private final Scheduler scheduler;
  private final Locks locks;
  private final PickedExecutions picked;
  private final Map<Watched, Backoff> backoffs = new HashMap<>();

  DeadNodeDetector(Scheduler scheduler, Locks locks, PickedExecutions picked) {
    this.scheduler = scheduler;
    this.locks = locks;
    this.picked = picked;
  }

  void checkAllExcept(String ownName) {
    Set<Watched> all = picked.watched();
    backoffs.keySet().retainAll(all);
    for (Watched each : all) {
      if (!each.lockName().equals(ownName) && backoffOf(each).hasElapsed()) {
        // A fence would keep a row for each name that a node has ever had.
        locks
            .tryLock(each.lockName())
            .map(ThreadGrants::detach)
            .ifPresent(freed -> recover(each, freed));
      }
    }
  }

  private Backoff backoffOf(Watched watched) {
    return backoffs.getOrDefault(watched, Backoff.NONE);
  }

  private void recover(Watched watched, HeldLock freed) {
    try (freed) {
      boolean allHandled = picked.handleDeadExecutionsUnder(freed.name());
      backoffs.put(watched, backoffOf(watched).next(!allHandled));
    }
    scheduler.triggerCheckForDueExecutions();
  }
}
