package io.baton.dbscheduler;

import com.github.kagkarlsson.scheduler.Scheduler;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.Locks;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the lock on this node's name and checks for dead nodes, once a second while the scheduler runs. Both can block on the coordinators, so a second thread watches for the expiry of the lock.
 */
final class DeadNodeMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(DeadNodeMonitor.class);
  private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(5);
  private static final long WATCH_MILLIS = 50;
  private static final long REPEAT_MILLIS = 200;

  private final Scheduler scheduler;
  private final NodeName name;
  private final PickedExecutions picked;
  private final DeadNodeDetector dead;
  private final List<HeldLock> former = new CopyOnWriteArrayList<>();
  private volatile long quietUntilNanos = System.nanoTime();
  private volatile boolean ended;

  DeadNodeMonitor(Scheduler scheduler, NodeName name, Locks locks, PickedExecutions picked) {
    this.scheduler = scheduler;
    this.name = name;
    this.picked = picked;
    this.dead = new DeadNodeDetector(scheduler, locks, picked);
  }

  /**
   * Starts both threads. It first tries to lock a name, and blocks for the result, so that the node's first executions are picked under that name.
   */
  void start() {
    attempt(name::renew);
    spawn(this::run, "baton-db-scheduler");
    spawn(this::watch, "baton-db-scheduler-watch");
  }

  private static void spawn(Runnable work, String as) {
    Thread thread = new Thread(work, as);
    thread.setDaemon(true);
    thread.start();
  }

  private void run() {
    try {
      while (!scheduler.getSchedulerState().isShuttingDown()) {
        attempt(this::tendOwnName);
        attempt(() -> dead.lookAtAllBut(name.getName()));
        TimeUnit.SECONDS.sleep(1);
      }
      retire();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      ended = true;
      former.forEach(HeldLock::close);
    }
  }

  /**
   * Moves executions to the plain name as soon as their lock expires. A lock expires locally a tenth of the TTL before another node can acquire it, which leaves time for the update.
   */
  private void watch() {
    try {
      while (!ended) {
        List<HeldLock> lapsed =
            Stream.concat(name.lock().stream(), former.stream())
                .filter(lock -> !lock.isHeld())
                .toList();
        attempt(() -> lapsed.forEach(this::disown));
        TimeUnit.MILLISECONDS.sleep(lapsed.isEmpty() ? WATCH_MILLIS : REPEAT_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Replaces this node's name if its lock is about to be lost. Executions are moved off the old name twice before its lock is released, because a pick that has already read the name may still be in flight.
   */
  private void tendOwnName() {
    disown();
    former.forEach(HeldLock::close);
    former.clear();
    if (name.isFailing()) {
      name.giveUp().ifPresent(former::add);
      disown();
    } else {
      name.renew();
    }
  }

  /**
   * Gives up this node's name at shutdown. The lock stays held while a job still runs under the name.
   */
  private void retire() throws InterruptedException {
    name.giveUp().ifPresent(former::add);
    attempt(this::disown);
    do {
      TimeUnit.SECONDS.sleep(1);
    } while (!attempt(this::disown) && !scheduler.getCurrentlyExecuting().isEmpty());
  }

  /**
   * Moves the executions of all former names to the plain name. They keep running, and only their heartbeats show that this node is alive.
   */
  private void disown() {
    former.forEach(this::disown);
  }

  private void disown(HeldLock lock) {
    picked.rename(lock.name(), name.plain());
  }

  /**
   * Runs a step and returns whether it succeeded. Failures are logged at most every five minutes, because an outage can last for hours.
   */
  private boolean attempt(Runnable step) {
    try {
      step.run();
      return true;
    } catch (RuntimeException e) {
      if (System.nanoTime() - quietUntilNanos >= 0) {
        quietUntilNanos = System.nanoTime() + QUIET_NANOS;
        LOG.warn("dead node detection through Baton failed; relying on heartbeats until it recovers: {}", e.toString());
      }
      return false;
    }
  }
}
