package io.baton.dbscheduler;

import com.github.kagkarlsson.scheduler.Scheduler;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.Locks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tries the lock of every other node that is at work, once a second, while its scheduler runs. */
final class Lookout {
  private static final Logger LOG = LoggerFactory.getLogger(Lookout.class);

  /** After so long a row that its handler has left is handed to it again. */
  private static final Duration AGAIN = Duration.ofMinutes(5);

  private final Scheduler scheduler;
  private final NodeName name;
  private final Locks locks;
  private final PickedExecutions picked;
  private final List<HeldLock> former = new ArrayList<>();
  private final Map<String, Long> buriedAtNanos = new HashMap<>();
  private long quietUntilNanos = System.nanoTime();

  Lookout(Scheduler scheduler, NodeName name, Locks locks, PickedExecutions picked) {
    this.scheduler = scheduler;
    this.name = name;
    this.locks = locks;
    this.picked = picked;
  }

  /** Waits for the node's first name, so that the first executions have it. */
  void start() {
    attempt(name::renew);
    Thread thread = new Thread(this::run, "baton-db-scheduler");
    thread.setDaemon(true);
    thread.start();
  }

  private void run() {
    try {
      while (!scheduler.getSchedulerState().isShuttingDown()) {
        attempt(this::tendOwnName);
        attempt(this::lookAtOthers);
        TimeUnit.SECONDS.sleep(1);
      }
      name.giveUp().ifPresent(former::add);
      attempt(this::disown);
      TimeUnit.SECONDS.sleep(1);
      attempt(this::disown);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      former.forEach(HeldLock::close);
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

  /** What runs here goes on, and is left to the heartbeats. */
  private void disown() {
    former.forEach(lock -> picked.rename(lock.name(), name.plain()));
  }

  private void lookAtOthers() {
    Set<String> owners = picked.owners();
    buriedAtNanos.values().removeIf(at -> System.nanoTime() - at > AGAIN.toNanos());
    for (String owner : owners) {
      if (NodeName.isOfALock(owner)
          && !owner.equals(name.getName())
          && !buriedAtNanos.containsKey(owner)) {
        locks.tryLock(owner).ifPresent(this::succeed);
      }
    }
  }

  private void succeed(HeldLock ofTheDead) {
    try (ofTheDead) {
      LOG.info("node {} is gone: its executions are dead", ofTheDead.name());
      picked.buryThoseOf(ofTheDead.name());
      buriedAtNanos.put(ofTheDead.name(), System.nanoTime());
    }
    scheduler.triggerCheckForDueExecutions();
  }

  /** Says a trouble once in a while, since it may last for hours. */
  private void attempt(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException e) {
      if (System.nanoTime() - quietUntilNanos >= 0) {
        quietUntilNanos = System.nanoTime() + AGAIN.toNanos();
        LOG.warn("dead nodes are found by their heartbeats alone for now: {}", e.toString());
      }
    }
  }
}
