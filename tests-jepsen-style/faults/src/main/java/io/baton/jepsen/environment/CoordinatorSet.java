package io.baton.jepsen.environment;

import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.ProcessSuspension;
import io.baton.jepsen.workload.TargetCoordinator;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Tracks which coordinators currently belong to the cluster, across membership changes.
 * Coordinators are identified by their index in the {@link LocalCluster}. One thread controls the
 * set. Any thread may read it.
 */
public final class CoordinatorSet {
  private final LocalCluster cluster;
  private final OutageLog outages;
  private final UnexpectedExits exits;
  private final List<Integer> present = new CopyOnWriteArrayList<>();
  private final Set<Integer> unrecoverable = ConcurrentHashMap.newKeySet();
  private final Set<Integer> leaving = ConcurrentHashMap.newKeySet();
  private final Set<Integer> rejoining = ConcurrentHashMap.newKeySet();

  /** Creates a set that contains all configured coordinators. */
  CoordinatorSet(LocalCluster cluster, OutageLog outages, UnexpectedExits exits) {
    this.cluster = cluster;
    this.outages = outages;
    this.exits = exits;
    for (int i = 0; i < cluster.size(); i++) {
      present.add(i);
    }
  }

  /** Returns the underlying cluster, which may also contain removed and planned coordinators. */
  public LocalCluster cluster() {
    return cluster;
  }

  /** Returns the indexes of the coordinators that belong to the cluster. */
  public List<Integer> present() {
    return List.copyOf(present);
  }

  /** Returns the current coordinators as targets for workloads. */
  public List<TargetCoordinator> targets() {
    return present.stream()
        .map(i -> new TargetCoordinator(cluster.id(i), cluster.channel(i)))
        .toList();
  }

  /** Returns the current coordinators' API addresses, for use by agents. */
  public List<String> endpoints() {
    return present.stream().map(cluster::apiAddress).toList();
  }

  /** Returns the leader, or empty if no coordinator reports one. */
  public OptionalInt leader() {
    return cluster.leader();
  }

  /** Returns the size of a majority. */
  public int majority() {
    return present.size() / 2 + 1;
  }

  /** Records that a coordinator has joined the cluster. */
  public void add(int index) {
    present.add(index);
  }

  /** Records that a coordinator has left the cluster. */
  public void remove(int index) {
    present.remove(Integer.valueOf(index));
  }

  /**
   * Configures a replacement of the same version, without starting it, and returns the new index.
   *
   * @throws IllegalStateException if the coordinator is already being replaced, or is rejoining
   */
  public int planReplacement(int index) {
    if (rejoining.contains(index)) {
      throw new IllegalStateException(cluster.id(index) + " is rejoining");
    }
    if (!leaving.add(index)) {
      throw new IllegalStateException(cluster.id(index) + " is already being replaced");
    }
    int replacement = cluster.plan();
    cluster.install(replacement, cluster.home(index));
    return replacement;
  }

  /** Returns whether the other coordinators with intact disks still form a majority. */
  public boolean canBeLost(int index) {
    return present.stream()
            .filter(i -> i != index && !unrecoverable.contains(i) && !rejoining.contains(i))
            .count()
        >= majority();
  }

  /**
   * Counts a coordinator's disk as lost until {@link #endRejoin} is called.
   *
   * @throws IllegalStateException if the cluster cannot spare the disk, or if the coordinator is
   *     already rejoining or being replaced
   */
  public void beginRejoin(int index) {
    if (!canBeLost(index) || leaving.contains(index) || !rejoining.add(index)) {
      throw new IllegalStateException(
          "cannot wipe "
              + cluster.id(index)
              + " until an earlier disk loss or replacement is over");
    }
  }

  /** Records that a coordinator votes with its new disk. */
  public void endRejoin(int index) {
    rejoining.remove(index);
  }

  boolean isRejoining(int index) {
    return rejoining.contains(index);
  }

  boolean isLeaving(int index) {
    return leaving.contains(index);
  }

  /** Changes files in a data directory, while no other fault does so or starts a coordinator. */
  public synchronized void changeFiles(Runnable change) {
    change.run();
  }

  /** Marks a coordinator as unrecoverable, so that it is never restarted. */
  public void markUnrecoverable(int index) {
    unrecoverable.add(index);
  }

  /** Allows a coordinator with a disk fault to exit on its own, until the cluster has recovered. */
  public void allowExit(int index) {
    exits.allowExit(cluster.id(index));
  }

  /** Announces that a coordinator is about to be removed, after which it exits on its own. */
  public void onRemovalRequested(int index) {
    exits.onRemovalRequested(cluster.id(index));
  }

  /** Kills the coordinator with SIGKILL if it is running. */
  public synchronized void kill9(int index) {
    if (cluster.isRunning(index)) {
      outages.recordKill(cluster.id(index));
      cluster.kill9(index);
    }
  }

  /** Kills and restarts a coordinator, unless it is down or is being replaced. */
  public synchronized void restart(int index) {
    if (cluster.isRunning(index) && !leaving.contains(index)) {
      kill9(index);
      ensureRunning(index);
    }
  }

  /**
   * Stops the coordinator with SIGTERM if it is running, even if it is frozen, and waits for it to
   * exit.
   */
  public void terminate(int index) {
    synchronized (this) {
      thaw(index);
      if (!cluster.isRunning(index)) {
        return;
      }
      outages.recordKill(cluster.id(index));
    }
    var _ = cluster.terminate(index);
  }

  /**
   * Freezes the coordinator with SIGSTOP until the returned suspension is released.
   *
   * @throws IllegalStateException if the coordinator is not running
   */
  public synchronized ProcessSuspension freeze(int index) {
    ProcessSuspension suspension = cluster.freeze(index);
    String id = cluster.id(index);
    outages.frozen(id);
    return new RecordedHold(suspension, () -> cluster.isFrozen(index), outages, id);
  }

  /** Resumes the coordinator with SIGCONT if it is frozen, releasing all freezes. */
  public synchronized void thaw(int index) {
    if (cluster.isRunning(index)) {
      cluster.releaseAll(index);
      outages.recordThaw(cluster.id(index));
    }
  }

  /**
   * Resumes the coordinator if it is frozen, and restarts it if it has exited and is not marked
   * unrecoverable.
   */
  public synchronized void ensureRunning(int index) {
    thaw(index);
    if (!cluster.isRunning(index) && !unrecoverable.contains(index)) {
      String id = cluster.id(index);
      cluster
          .status(index)
          .ifPresent(status -> {
            if (!outages.isDown(id)) {
              outages.recordExit(id, cluster.endNanos(index));
              exits.onCoordinatorExit(id, status, cluster.log(index));
            }
          });
      cluster.start(index);
      outages.recordRunning(id);
    }
  }
}
