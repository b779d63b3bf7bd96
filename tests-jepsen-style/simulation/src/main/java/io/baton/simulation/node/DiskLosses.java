package io.baton.simulation.node;

import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.SimScheduler;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Replaces the disks of coordinators with empty or earlier ones, and interrupts rejoins.
 *
 * <p>While only one coordinator is affected, the cluster must heal without the lost disk. If
 * several are affected, it must only stay safe, and an operator brings the voters' disks back after
 * a while.
 */
public final class DiskLosses {
  private static final long MAX_POLL_INTERVAL_NANOS = 2 * SimScheduler.SECOND;
  private static final long REPAIR_INTERVAL_NANOS = 10 * SimScheduler.SECOND;

  private final SimulatedCluster cluster;
  private final SimScheduler scheduler;
  private final RandomGenerator random;
  private final List<SimRejoin> rejoins = new ArrayList<>();

  /** Every disk that has ever been mounted, oldest first. */
  private final List<SimDirectory> disks = new ArrayList<>();

  /** The coordinators whose disks have changed since the cluster was last intact. */
  private final Set<SimCoordinator> affected = new LinkedHashSet<>();

  public DiskLosses(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.scheduler = cluster.scheduler();
    this.random = cluster.random();
  }

  public void begin() {
    for (SimCoordinator each : cluster.coordinators()) {
      disks.add(each.directory());
      SimRejoin rejoin = new SimRejoin(cluster, each);
      rejoins.add(rejoin);
      pollPeriodically(rejoin);
    }
    repairPeriodically();
  }

  /** Forgets the disks of the old cluster, which never come back. */
  public void onRestored() {
    affected.clear();
    disks.clear();
    cluster.coordinators().forEach(each -> disks.add(each.directory()));
  }

  private void pollPeriodically(SimRejoin rejoin) {
    if (findDamage().isEmpty()) {
      affected.clear();
    }
    rejoin.poll();
    scheduler.after(random.nextLong(MAX_POLL_INTERVAL_NANOS), () -> pollPeriodically(rejoin));
  }

  /** Restarts a coordinator on an empty disk after the given time. */
  public void wipe(SimCoordinator coordinator, long downNanos) {
    SimDirectory empty =
        new SimDirectory(coordinator.index(), "dir-" + disks.size(), cluster.coordinatorCount());
    disks.add(empty);
    mount(coordinator, empty, downNanos);
    long emptyDisks = cluster.coordinators().stream().filter(c -> c.directory().isEmpty()).count();
    cluster.recordCase(CoverageCase.MAJORITY_WIPED, 2 * emptyDisks > cluster.coordinatorCount());
  }

  /** Restarts a coordinator on another of its disks, usually a recent one, if it has any. */
  public void returnOldDisk(SimCoordinator coordinator, long downNanos) {
    List<SimDirectory> others =
        disks.stream()
            .filter(disk ->
                disk.voter().address() == coordinator.index() && disk != coordinator.directory())
            .toList();
    if (!others.isEmpty()) {
      SimDirectory old =
          others.get(random.nextBoolean() ? others.size() - 1 : random.nextInt(others.size()));
      cluster.recordCase(
          CoverageCase.OLD_DISK_BEFORE_SWAP,
          cluster.raft().committedVoters().all().stream().anyMatch(old::serves));
      mount(coordinator, old, downNanos);
    }
  }

  private void mount(SimCoordinator coordinator, SimDirectory disk, long downNanos) {
    cluster.trace(coordinator.id(), () -> "mounts " + disk.describe());
    affected.add(coordinator);
    coordinator.mount(disk);
    scheduler.after(downNanos, coordinator::restart);
  }

  /** Follows the advice of the error message, which is to empty the directory. */
  void onExitAsReplaced(SimCoordinator coordinator) {
    cluster.recordCase(CoverageCase.EXITED_AS_REPLACED);
    wipe(coordinator, random.nextLong(SimScheduler.SECOND));
  }

  /**
   * Sometimes injects a fault, because the steps are too short for scheduled faults to hit them.
   */
  void onRejoinStep(SimCoordinator leader) {
    if (cluster.isSettling() || affected.isEmpty() || random.nextInt(4) != 0) {
      return;
    }
    SimCoordinator joiner = affected.iterator().next();
    long downNanos = random.nextLong(SimScheduler.SECOND);
    scheduler.after(
        random.nextLong(4 * SimScheduler.MILLI),
        () -> {
          switch (random.nextInt(5)) {
            case 0 -> wipe(joiner, downNanos);
            case 1 -> returnOldDisk(joiner, downNanos);
            case 2 -> cluster.faults().powerOff(joiner, downNanos);
            default -> cluster.faults().powerOff(leader, downNanos);
          }
        });
  }

  private void repairPeriodically() {
    if (affected.size() > 1 && cluster.raft().leader() == null) {
      RaftLog newest =
          disks.stream()
              .map(SimDirectory::log)
              .max(Comparator.comparingLong(RaftLog::lastTerm).thenComparingLong(RaftLog::last))
              .orElseThrow();
      for (Voter voter : newest.voters().current()) {
        SimCoordinator coordinator = cluster.coordinators().get(voter.address());
        if (!coordinator.directory().serves(voter)) {
          disks.stream()
              .filter(disk -> disk.serves(voter))
              .findFirst()
              .ifPresent(disk -> mount(coordinator, disk, 0));
        }
      }
    }
    scheduler.after(REPAIR_INTERVAL_NANOS, this::repairPeriodically);
  }

  /** Describes what is missing until every mounted disk is a registered voter, and knows that. */
  public Optional<String> findDamage() {
    VoterSet voters = cluster.raft().committedVoters();
    for (SimCoordinator each : cluster.coordinators()) {
      SimDirectory disk = each.directory();
      boolean votes =
          disk.serves(voters.current().get(each.index())) && disk.log().voters().equals(voters);
      boolean registered =
          SimRejoin.registration(each, each)
              .filter(c -> c.directory().equals(disk.id()))
              .isPresent();
      if (!votes || !registered) {
        return Optional.of(
            "%s of %s is not %s".formatted(disk.id(), each.id(), votes ? "registered" : "a voter"));
      }
    }
    boolean swapping =
        cluster.coordinators().stream()
            .anyMatch(c -> c.isReady() && c.raft().committedVoters() == null);
    return swapping || voters.isJoint() || rejoins.stream().anyMatch(SimRejoin::isBusy)
        ? Optional.of("a rejoin is in progress")
        : Optional.empty();
  }
}
