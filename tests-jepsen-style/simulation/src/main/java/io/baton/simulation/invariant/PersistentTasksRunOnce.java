package io.baton.simulation.invariant;

import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.Feature;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimMembership;
import io.baton.simulation.node.SimPersistentTask;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks the promise of a persistent lock: no second task starts while the first one works and is
 * within its maximum hold time, even if its process is paused or cut off. The manual excepts an
 * operator's release, the deletion of the group, a restore, and coordinators whose wall clocks
 * differ by more than a minute.
 */
public final class PersistentTasksRunOnce extends Invariant {
  private record Lock(String group, String name) {}

  private record Running(SimMembership membership, SimPersistentTask task) {}

  private final SimulatedCluster cluster;
  private final Map<Lock, Running> latest = new HashMap<>();
  private final Map<Lock, Long> releasedAt = new HashMap<>();
  private final Map<String, Long> deletedAt = new HashMap<>();
  private long restoredAt = -1;

  public PersistentTasksRunOnce(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  public void onEvent(HistoryEvent event) {
    long now = cluster.scheduler().now();
    switch (event.type()) {
      case LOCK_REVOKED ->
          releasedAt.put(new Lock(event.group(), event.details().getOrDefault("lock", "")), now);
      case GROUP_DELETED -> deletedAt.put(event.group(), now);
      case CLUSTER_RESTORED -> restoredAt = now;
      default -> {}
    }
  }

  /** Checks a task that has just got its lock. */
  public void onStarted(SimMembership membership, SimPersistentTask task) {
    Lock lock = new Lock(membership.group(), task.claim().terms().name());
    Running earlier = latest.put(lock, new Running(membership, task));
    if (earlier == null || !earlier.membership().locks().isInUse(earlier.task().claim())) {
      return;
    }
    boolean isProtected = cluster.scheduler().now() < earlier.task().protectedUntil();
    cluster.recordCase(CoverageCase.PERSISTENT_TASK_OVERRAN, !isProtected);
    if (isProtected && !isExcepted(lock, earlier.task())) {
      recordViolation(
          "%s started the task %s of %s, while %s still runs it within its maximum hold time"
              .formatted(
                  membership.agent().id(),
                  lock.name(),
                  lock.group(),
                  earlier.membership().agent().id()));
    }
  }

  private boolean isExcepted(Lock lock, SimPersistentTask task) {
    boolean coordinatorsClocksJump = cluster.has(Feature.JOBS) && !cluster.has(Feature.RESTORES);
    return coordinatorsClocksJump
        || !cluster.guaranteesOneHolder(lock.group())
        || task.requestedAt() <= releasedAt.getOrDefault(lock, -1L)
        || task.requestedAt() <= deletedAt.getOrDefault(lock.group(), -1L)
        || task.requestedAt() <= restoredAt;
  }
}
