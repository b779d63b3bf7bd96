package io.baton.simulation.node;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.coordinator.memory.InMemoryStore;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.StateRestorer;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.Feature;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.SimScheduler;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Simulates an operator who takes backups, and restores one after all coordinators have lost their
 * disks (protocol rule 20). The production {@link StateRestorer} and state machine make all
 * decisions. The operator follows docs/operations/disaster-recovery.md.
 *
 * <p>A backup is the state of a random coordinator, which may lag. Backup files, {@code baton
 * recover --alone} and rolled-back data directories are not simulated.
 */
public final class Restores {
  /** The cluster's maximum TTL. It is short, so that a run does not consist of waits. */
  public static final long MAX_TTL_MILLIS = 10_000;

  private static final long MAX_BACKUP_INTERVAL_NANOS = 60 * SimScheduler.SECOND;
  private static final long POLL_INTERVAL_NANOS = SimScheduler.SECOND;

  private final SimulatedCluster cluster;
  private @Nullable ClusterState backup;
  private int count;
  private boolean vouched;
  private boolean inProgress;

  /** The revision of the old cluster when it was lost. */
  private long lostRevision;

  public Restores(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /** Takes backups at random intervals. */
  public void begin() {
    backUp();
    cluster.scheduler().after(cluster.random().nextLong(MAX_BACKUP_INTERVAL_NANOS), this::begin);
  }

  /** Takes a backup, provided that every group exists. */
  public void backUp() {
    ClusterState state =
        cluster.coordinators().get(cluster.random().nextInt(cluster.coordinatorCount())).state();
    if (!state.cluster().id().isEmpty()
        && cluster.groups().stream()
            .map(state::group)
            .allMatch(group -> group != null && !group.info().deleting())) {
      backup = ClusterState.restore(state.entities());
    }
  }

  /** Returns the number of restores so far. */
  int count() {
    return count;
  }

  /** Returns whether the operator used {@code --old-cluster-is-down} in the last restore. */
  boolean isVouched() {
    return vouched;
  }

  /**
   * Returns whether a member is still active, or stopping, under a lease of the old cluster. Until
   * it has stopped or resumed that lease, the operator neither resumes its group nor overrides the
   * pause. Only the {@link RashOperator} does.
   */
  boolean hasOldHolder() {
    return inProgress
        && (hasOldWork()
            || cluster.observer().starts().mayStartAgain(lostRevision, cluster.scheduler().now()));
  }

  private boolean hasOldWork() {
    return cluster.agents().stream()
        .flatMap(Restores::unstoppedLeases)
        .anyMatch(lease ->
            lease.epoch() <= lostRevision
                && cluster.observer().releases().held(lease.epoch()) == null);
  }

  private static Stream<LeaseLifecycle> unstoppedLeases(SimAgent agent) {
    Stream<LeaseLifecycle> stopping =
        agent.unfinishedWork().stream()
            .map(work -> work.lifecycle)
            .filter(lease -> lease.phase() == LeaseLifecycle.Phase.STOPPING)
            .filter(lease -> lease.remainingToStopAt(agent.nanos()) > 0);
    return Stream.concat(agent.validLeases().stream(), stopping);
  }

  /** Returns whether there is a backup, and the operator is ready for another restore. */
  boolean isPossible() {
    boolean mayInterrupt =
        cluster.has(Feature.OUTAGES) && cluster.operator().hasSeenRestoredCluster();
    return backup != null
        && (!inProgress || mayInterrupt)
        && !mountedDisks().stream().allMatch(SimDirectory::isEmpty);
  }

  /** Destroys all coordinators, and starts them from the last backup after the given time. */
  public void restore(long downNanos) {
    if (isPossible()) {
      restore(
          cluster.coordinators().stream()
              .map(SimCoordinator::state)
              .max(Comparator.comparingLong(ClusterState::revision))
              .orElseThrow(),
          downNanos);
    }
  }

  /** Restores the last backup in place of the lost state. */
  void restore(ClusterState lost, long downNanos) {
    ClusterState saved = Objects.requireNonNull(backup);
    cluster.recordCase(CoverageCase.RESTORED_TWICE, saved.revision() <= lostRevision);
    count++;
    inProgress = true;
    vouched = mayVouch(saved, lost);
    lostRevision = cluster.history().newest();
    stopMembersThatOutliveTheWait(saved, lost, downNanos);
    finishWhenSafe(
        install(StateRestorer.seed(saved, cluster.wallClocks().millis(0), 0), downNanos));
    if (cluster.has(Feature.OUTAGES) && !cluster.isSettling() && cluster.random().nextBoolean()) {
      cluster.rashOperator().followRestore(downNanos);
    }
  }

  /**
   * The disks of one attempt to restore.
   *
   * @param revision the newest revision of the history, until the new cluster has bootstrapped
   */
  private record Installation(
      int number, ClusterState seed, List<SimDirectory> disks, long revision) {}

  private Installation install(ClusterState seed, long downNanos) {
    List<Entity> entities = seed.entities().toList();
    for (SimCoordinator each : cluster.coordinators()) {
      SimDirectory directory =
          new SimDirectory(each.index(), "dir-" + each.id(), cluster.coordinatorCount());
      directory.restore(
          new SimCoordinator.Snapshot(1, 1, entities, new InMemoryStore(entities, List.of())));
      each.mount(directory);
      cluster.scheduler().after(downNanos, each::restart);
    }
    cluster.onRestored(seed, vouched);
    return new Installation(count, seed, mountedDisks(), cluster.history().newest());
  }

  private List<SimDirectory> mountedDisks() {
    return cluster.coordinators().stream().map(SimCoordinator::directory).toList();
  }

  /** Returns whether the lost changes are known to have left every group's spec alone. */
  private boolean mayVouch(ClusterState saved, ClusterState lost) {
    return saved.revision() > lostRevision
        && lost.revision() == cluster.history().newest()
        && !StateRestorer.awaitsEarlierRestore(saved)
        && lost.groups().values().stream()
            .allMatch(group -> group.info().specRevision() <= saved.revision())
        && lost.groups().size() == saved.groups().size();
  }

  /** Stops the members of groups that could work without coordinators only after the backup. */
  private void stopMembersThatOutliveTheWait(ClusterState saved, ClusterState lost, long nanos) {
    for (SimAgent each : cluster.agents()) {
      boolean outlives =
          each.groups().stream()
              .anyMatch(group ->
                  (lost.agreement(group) != null || worksWithoutCoordinators(lost, group))
                      && !worksWithoutCoordinators(saved, group));
      if (outlives && each.process().alive()) {
        each.crash();
        if (!cluster.isTwin(each)) {
          cluster.scheduler().after(nanos, each::restart);
        }
      }
    }
  }

  /** Returns whether the group's policy lets its active member work without coordinators. */
  public static boolean worksWithoutCoordinators(ClusterState state, String name) {
    Group group = state.group(name);
    return group != null
        && group.info().spec().failover().onCoordinatorLoss()
            != FailoverPolicy.CoordinatorLoss.STOP;
  }

  /**
   * Resumes the groups once the new cluster responds and all old holders have stopped. If a disk is
   * lost before the bootstrap, docs/operations/coordinators.md says to start again.
   */
  private void finishWhenSafe(Installation installed) {
    if (installed.number() != count) {
      return;
    }
    if (cluster.history().newest() == installed.revision()
        && !mountedDisks().equals(installed.disks())) {
      finishWhenSafe(install(installed.seed(), POLL_INTERVAL_NANOS));
    } else if (hasOldHolder() || !cluster.operator().hasSeenRestoredCluster()) {
      cluster.scheduler().after(POLL_INTERVAL_NANOS, () -> finishWhenSafe(installed));
    } else {
      inProgress = false;
      cluster.administrator().undoDrainsAndPauses();
    }
  }
}
