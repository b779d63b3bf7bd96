package io.baton.dbscheduler;

import com.github.kagkarlsson.scheduler.Scheduler;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.Locks;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects dead nodes by trying to acquire the lock of every other node that has picked an execution. Only the thread of the {@link DeadNodeMonitor} uses it.
 */
final class DeadNodeDetector {
  private static final Logger LOG = LoggerFactory.getLogger(DeadNodeDetector.class);

  /**
   * The delay before an execution that its handler left unchanged is passed to the handler again. It is also the maximum retry delay.
   */
  private static final long AGAIN_NANOS = TimeUnit.MINUTES.toNanos(5);

  /**
   * The retry delay after a handler's first failure. It doubles with each further failure.
   */
  private static final long SOON_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private record Pause(long sinceNanos, long nanos) {
    static final Pause NONE = new Pause(0, 0);

    boolean isOver() {
      return nanos == 0 || System.nanoTime() - sinceNanos >= nanos;
    }

    Pause next(boolean failed) {
      long doubled = Math.min(Math.max(SOON_NANOS, 2 * nanos), AGAIN_NANOS);
      return new Pause(System.nanoTime(), failed ? doubled : AGAIN_NANOS);
    }
  }

  private final Scheduler scheduler;
  private final Locks locks;
  private final PickedExecutions picked;
  private final Map<String, Pause> pauses = new HashMap<>();

  DeadNodeDetector(Scheduler scheduler, Locks locks, PickedExecutions picked) {
    this.scheduler = scheduler;
    this.locks = locks;
    this.picked = picked;
  }

  void lookAtAllBut(String own) {
    Set<String> owners = picked.owners();
    pauses.keySet().retainAll(owners);
    for (String owner : owners) {
      if (NodeName.isOfALock(owner) && !owner.equals(own) && pause(owner).isOver()) {
        locks.tryLock(owner).ifPresent(this::succeed);
      }
    }
  }

  private Pause pause(String owner) {
    return pauses.getOrDefault(owner, Pause.NONE);
  }

  private void succeed(HeldLock ofTheDead) {
    try (ofTheDead) {
      String owner = ofTheDead.name();
      LOG.info("node {} no longer holds its lock; treating its executions as dead", owner);
      boolean all = picked.buryThoseOf(owner);
      pauses.put(owner, pause(owner).next(!all));
    }
    scheduler.triggerCheckForDueExecutions();
  }
}
