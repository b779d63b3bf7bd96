package io.baton.dbscheduler;

import com.github.kagkarlsson.scheduler.Scheduler;
import io.baton.agent.internal.lock.ThreadGrants;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.Locks;
import io.baton.agent.runtime.BackgroundLog;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects dead nodes by trying to acquire the lock of every other node that has picked an
 * execution. Only the thread of the {@link DeadNodeMonitor} uses it.
 */
final class DeadNodeDetector {
  private static final Logger LOG = LoggerFactory.getLogger(DeadNodeDetector.class);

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
  private final Map<String, Backoff> backoffs = new HashMap<>();

  DeadNodeDetector(Scheduler scheduler, Locks locks, PickedExecutions picked) {
    this.scheduler = scheduler;
    this.locks = locks;
    this.picked = picked;
  }

  void checkAllExcept(String ownName) {
    Set<String> owners = picked.owners();
    backoffs.keySet().retainAll(owners);
    for (String owner : owners) {
      if (NodeName.isLockName(owner) && !owner.equals(ownName) && backoffOf(owner).hasElapsed()) {
        // A fence would keep a row for each name that a node has ever had.
        locks.tryLock(owner).map(ThreadGrants::detach).ifPresent(this::recover);
      }
    }
  }

  private Backoff backoffOf(String owner) {
    return backoffs.getOrDefault(owner, Backoff.NONE);
  }

  private void recover(HeldLock deadNodeLock) {
    try (deadNodeLock) {
      String owner = deadNodeLock.name();
      BackgroundLog.submit(() ->
          LOG.info("node {} no longer holds its lock; treating its executions as dead", owner));
      boolean allHandled = picked.handleDeadExecutionsOf(owner);
      backoffs.put(owner, backoffOf(owner).next(!allHandled));
    }
    scheduler.triggerCheckForDueExecutions();
  }
}
