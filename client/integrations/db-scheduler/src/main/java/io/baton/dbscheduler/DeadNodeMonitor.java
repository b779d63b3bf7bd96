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
 * Keeps this node's name and looks for dead nodes, once a second, while its scheduler runs. That
 * waits for coordinators, so a second thread watches for the end of the name's lock.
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

  /** Waits for the node's first name, so that the first executions have it. */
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

  /** A lock ends here a tenth of the TTL before others get it: time enough to disown its name. */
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

  /** A name is disowned twice before its release: a pick that has read it may be on its way. */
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

  /** The lock is kept while a job runs under its name. */
  private void retire() throws InterruptedException {
    name.giveUp().ifPresent(former::add);
    attempt(this::disown);
    do {
      TimeUnit.SECONDS.sleep(1);
    } while (!attempt(this::disown) && !scheduler.getCurrentlyExecuting().isEmpty());
  }

  /** What runs here goes on, and is left to the heartbeats. */
  private void disown() {
    former.forEach(this::disown);
  }

  private void disown(HeldLock lock) {
    picked.rename(lock.name(), name.plain());
  }

  /** Whether it went well. Says a trouble once in a while, since it may last for hours. */
  private boolean attempt(Runnable step) {
    try {
      step.run();
      return true;
    } catch (RuntimeException e) {
      if (System.nanoTime() - quietUntilNanos >= 0) {
        quietUntilNanos = System.nanoTime() + QUIET_NANOS;
        LOG.warn("dead nodes are found by their heartbeats alone for now: {}", e.toString());
      }
      return false;
    }
  }
}
