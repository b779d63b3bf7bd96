package io.baton.dbscheduler;

import com.github.kagkarlsson.scheduler.Scheduler;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.Locks;
import io.baton.agent.runtime.BackgroundLog;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the lock on this node's name and checks for dead nodes, once a second while the
 * scheduler runs.
 */
final class DeadNodeMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(DeadNodeMonitor.class);
  private static final long LOG_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(5);

  private final Scheduler scheduler;
  private final NodeName name;
  private final PickedExecutions picked;
  private final DeadNodeDetector detector;
  private final List<HeldLock> formerLocks = new ArrayList<>();
  private long nextLogNanos = System.nanoTime();

  DeadNodeMonitor(Scheduler scheduler, NodeName name, Locks locks, PickedExecutions picked) {
    this.scheduler = scheduler;
    this.name = name;
    this.picked = picked;
    this.detector = new DeadNodeDetector(scheduler, locks, picked);
  }

  /**
   * Starts the thread. It first tries to lock a name, and blocks for the result, so that the node's
   * first executions are picked under that name.
   */
  void start() {
    attempt(name::acquire);
    Thread.ofPlatform().daemon().name("baton-db-scheduler").start(this::run);
  }

  private void run() {
    Runnable maintain = this::maintainOwnName;
    Runnable check = () -> detector.checkAllExcept(name.getName());
    try {
      while (!scheduler.getSchedulerState().isShuttingDown()) {
        attempt(maintain);
        attempt(check);
        TimeUnit.SECONDS.sleep(1);
      }
      retire();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      formerLocks.forEach(HeldLock::close);
    }
  }

  /**
   * Replaces this node's name if its lock is old, or about to be lost. Executions are moved off the
   * old name twice before its lock is released, because a pick that has already read the name may
   * still be in flight.
   */
  private void maintainOwnName() {
    moveToPlainName();
    formerLocks.forEach(HeldLock::close);
    formerLocks.clear();
    formerLocks.addAll(name.giveUpFailing());
    if (formerLocks.isEmpty()) {
      name.acquire();
    } else {
      moveToPlainName();
    }
  }

  /**
   * Gives up this node's name at shutdown. The lock stays held while a job still runs under the
   * name.
   */
  private void retire() throws InterruptedException {
    formerLocks.addAll(name.giveUpAll());
    attempt(this::moveToPlainName);
    do {
      TimeUnit.SECONDS.sleep(1);
    } while (!attempt(this::moveToPlainName) && !scheduler.getCurrentlyExecuting().isEmpty());
  }

  /**
   * Moves the executions of all former names to the plain name. They keep running, and only their
   * heartbeats show that this node is alive.
   */
  private void moveToPlainName() {
    formerLocks.forEach(lock -> picked.rename(lock.name(), name.plain()));
  }

  /**
   * Runs a step and returns whether it succeeded. Failures are logged at most every five minutes,
   * because an outage can last for hours.
   */
  private boolean attempt(Runnable step) {
    try {
      step.run();
      return true;
    } catch (RuntimeException e) {
      if (System.nanoTime() - nextLogNanos >= 0) {
        nextLogNanos = System.nanoTime() + LOG_INTERVAL_NANOS;
        BackgroundLog.submit(() ->
            LOG.warn(
                "dead node detection through Baton failed; relying on heartbeats until it recovers: {}",
                e.toString()));
      }
      return false;
    } catch (OutOfMemoryError e) {
      return false;
    }
  }
}
