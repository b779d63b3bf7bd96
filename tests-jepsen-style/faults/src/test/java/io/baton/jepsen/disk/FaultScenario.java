package io.baton.jepsen.disk;

import static io.baton.jepsen.disk.SweepCluster.ALL;
import static io.baton.jepsen.disk.SweepCluster.TIMEOUT;
import static io.baton.jepsen.disk.SweepCluster.allBut;

import io.baton.jepsen.disk.DiskFault.Effect;
import io.baton.jepsen.disk.DiskFault.Phase;
import io.baton.jepsen.disk.DiskFault.Role;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.shim.FileOperation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Brings a coordinator into the role and phase of one {@link DiskFault}, and kills it there. */
final class FaultScenario {
  /** Longer than Ratis's request timeout, after which heartbeats carry the commit index again. */
  private static final Duration LONG_STALL = Duration.ofSeconds(4);

  /** After this time, the coordinator has passed the phase without performing the operation. */
  private static final Duration PHASE_TIMEOUT = Duration.ofSeconds(15);

  /** Makes an entry likely to begin a new segment, which a truncation then has to delete. */
  private static final int LARGE_ENTRY_PADDING = 500;

  private final SweepCluster cluster;
  private final SweepClient client;
  private final DiskFault fault;
  private final int leader;
  private final int follower;
  private final int bystander;
  private int victim;

  FaultScenario(SweepCluster cluster, SweepClient client, DiskFault fault)
      throws InterruptedException {
    this.cluster = cluster;
    this.client = client;
    this.fault = fault;
    this.leader = cluster.awaitLeaderAmong(ALL);
    this.follower = allBut(leader).get(0);
    this.bystander = allBut(leader).get(1);
    this.victim = fault.role() == Role.FOLLOWER ? follower : leader;
  }

  /**
   * Runs the scenario, and repairs all faults.
   *
   * @return false if it missed the operation, for example because of where a segment ended
   */
  boolean run() throws InterruptedException {
    boolean trapped =
        switch (fault.phase()) {
          case APPEND, SNAPSHOT -> duringWrites();
          case TRUNCATION -> duringTruncation();
          case INSTALLATION -> duringInstallation();
          case ELECTION -> duringElection();
        };
    if (trapped && fault.phase() == Phase.TRUNCATION && fault.effect() == Effect.STALL) {
      // This is the length of the fault, not a wait for a result.
      TimeUnit.MILLISECONDS.sleep(LONG_STALL.toMillis());
    } else {
      client.tryWrite(ALL);
    }
    // The victim starts alone, so that it acts on nothing but its own disk.
    cluster.machine(victim).isolate();
    restart(victim);
    cluster.network.heal();
    return trapped;
  }

  private boolean duringWrites() throws InterruptedException {
    inject();
    writeUntilTrapped();
    if (fault.role() == Role.DEPOSED) {
      cluster.machine(victim).isolate();
      client.write(allBut(victim));
      cluster.network.heal();
    }
    return true;
  }

  private boolean duringTruncation() throws InterruptedException {
    int stale = victim;
    boolean diverged = stale == leader ? leaveEntryOnLeader() : leaveEntryOnFollower();
    client.write(allBut(stale));
    return diverged && duringReturnOf(stale);
  }

  private boolean duringInstallation() throws InterruptedException {
    int stale = fault.role() == Role.DEPOSED ? leader : follower;
    if (stale == follower) {
      cluster.machine(follower).isolate();
    } else if (!leaveEntryOnLeader()) {
      return false;
    }
    List<Integer> others = allBut(stale);
    String missed = client.write(others);
    Await.until(
        "the logs to be purged",
        TIMEOUT,
        () ->
            client.tryWrite(others).isPresent()
                && others.stream().noneMatch(node -> cluster.hasLogged(node, missed)));
    // Drops the entries that are still on their way.
    cluster.network.reset(cluster.nodes.id(stale));
    return duringReturnOf(stale);
  }

  private boolean duringElection() throws InterruptedException {
    inject();
    cluster.machine(leader).isolate();
    boolean trapped = awaitTrap();
    cluster.network.heal();
    return trapped;
  }

  /** Reconnects the isolated coordinator while its own disk, or the leader's, is faulty. */
  private boolean duringReturnOf(int stale) throws InterruptedException {
    if (fault.role() == Role.LEADER) {
      victim = cluster.awaitLeaderAmong(allBut(stale));
      inject();
      writeUntilTrapped();
    } else {
      inject();
    }
    cluster.network.heal();
    return awaitTrap();
  }

  /** Isolates the leader with an entry that no other coordinator gets. */
  private boolean leaveEntryOnLeader() {
    cluster.machine(leader).isolate();
    return cluster.hasLogged(leader, sendUncommittedEntry());
  }

  /** Isolates the follower with an entry that the leader sent, but lost in a crash. */
  private boolean leaveEntryOnFollower() throws InterruptedException {
    FaultRepair bystanderCut = cluster.machine(bystander).isolate();
    cluster.machine(leader).shim().stall(FileOperation.WRITE, "/log_");
    String group = sendUncommittedEntry();
    cluster.machine(follower).isolate();
    restart(leader);
    cluster.network.reset(cluster.nodes.id(bystander));
    bystanderCut.repair();
    return cluster.hasLogged(follower, group);
  }

  private String sendUncommittedEntry() {
    return client.send(leader, fault.operation() == FileOperation.DELETE ? LARGE_ENTRY_PADDING : 0);
  }

  private void restart(int node) throws InterruptedException {
    cluster.killAndRestart(node);
    client.watch(node);
  }

  private void inject() {
    fault.injectInto(cluster.machine(victim).shim());
  }

  private boolean hasTrapped() {
    return cluster.machine(victim).shim().hasTrapped();
  }

  private void writeUntilTrapped() throws InterruptedException {
    Await.until(
        "the operation",
        TIMEOUT,
        () -> {
          client.tryWrite(ALL);
          return hasTrapped();
        });
  }

  private boolean awaitTrap() throws InterruptedException {
    long deadline = System.nanoTime() + PHASE_TIMEOUT.toNanos();
    Await.until(
        "the phase to end", TIMEOUT, () -> hasTrapped() || System.nanoTime() - deadline > 0);
    return hasTrapped();
  }
}
