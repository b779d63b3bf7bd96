package io.baton.jepsen.power;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.ReplicaComparator;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.FileSystemType;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.machine.PowerCut;
import io.baton.jepsen.testbed.Testbed;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.TransferLeadershipRequest;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Three coordinators on volatile disks, which suffer one power cut after another. After each cut,
 * they must start unaided, agree on a state with all acknowledged changes, and grant higher epochs.
 * The only help that they get is that an interrupted restore command is run again.
 */
final class PowerCutCluster {
  /** The coordinators that lose power. */
  enum Scope {
    ONE,
    ALL
  }

  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final List<Integer> NODES = List.of(0, 1, 2);
  private static final int KILLED = 137;

  private final Testbed testbed;
  private final LocalCluster cluster;
  private final Workload workload;

  PowerCutCluster(Testbed testbed, FileSystemType type) throws InterruptedException {
    this.testbed = testbed;
    NODES.forEach(node -> machine(node).withVolatileDisk(type));
    cluster =
        testbed.startCluster(
            ClusterPlan.of(NODES.size())
                .withFlags(
                    "--node.auto-rejoin=true",
                    "--lease.max-ttl=" + Workload.TTL.toSeconds() + "s",
                    "--lease.default-ttl=" + Workload.TTL.toSeconds() + "s",
                    // Only a write into preallocated space can leave a torn record.
                    "--advanced.segment-size=512KB",
                    "--advanced.snapshot-entries=40",
                    "--advanced.kept-entries=10"));
    workload = testbed.closeAfterwards(new Workload(testbed));
    workload.verify();
  }

  /** Cuts the power while the node is in the activity, and checks the recovery. */
  void cutAndVerify(Activity activity, Scope scope, int node, PowerCut.Plan plan)
      throws InterruptedException {
    long revision = testbed.admin().status().getRevision();
    prepare(activity, node);
    List<Machine> victims =
        scope == Scope.ONE ? List.of(machine(node)) : NODES.stream().map(this::machine).toList();
    Map<Integer, ChildProcess> restores = new TreeMap<>();
    String interrupted;
    try (PowerCut cut = machine(node).cutPowerDuringSync(plan, victims)) {
      switch (activity) {
        case Activity.RESTORE -> NODES.forEach(each -> restores.put(each, startRestore(each)));
        case Activity.LARGE_APPEND -> workload.startLargeChanges();
        case Activity.REJOIN ->
            // Under load, the leader would purge its short log faster than a slow machine catches
            // up.
            cluster.start(node);
        default -> {
          cluster.startAll();
          workload.start();
        }
      }
      interrupted =
          Await.value(
              "a cut during " + activity + " at " + plan,
              TIMEOUT,
              () -> {
                if (activity == Activity.VOTE) {
                  forceElection();
                } else if (activity == Activity.RESTORE && !restores.get(node).isAlive()) {
                  assertRestored(node, restores.put(node, startRestore(node)));
                }
                return cut.interruptedSync();
              });
    }
    workload.stop();
    System.out.printf(
        "%s of %s: the power failed in the sync of %s%n", activity, victims, interrupted);
    if (activity == Activity.RESTORE) {
      restores.replaceAll(
          (each, restore) -> exitCode(restore) == KILLED ? startRestore(each) : restore);
      restores.forEach(this::assertRestored);
      cluster.startAll();
    } else {
      // Only the victims may need a start.
      for (Machine victim : victims) {
        int index = cluster.index(victim.name()).orElseThrow();
        Await.until("the exit of " + victim, TIMEOUT, () -> !cluster.isRunning(index));
        cluster.start(index);
      }
    }
    verify();
    if (activity == Activity.REJOIN) {
      await("the rejoin")
          .pollInSameThread()
          .atMost(TIMEOUT)
          .until(() -> hasRejoinedSince(node, revision));
    }
  }

  private void prepare(Activity activity, int node) {
    if (activity == Activity.REJOIN) {
      NODES.forEach(this::purgeStartOfLog);
      cluster.kill9(node);
      machine(node).run("rm -r ./*; sync --file-system .");
    }
    if (activity == Activity.RESTORE || activity == Activity.RESTORED_START) {
      testbed.operator().cluster().saveBackup(testbed.directory().resolve("prod.backup"));
      NODES.forEach(cluster::kill9);
    }
    if (activity == Activity.RESTORED_START) {
      List<ChildProcess> restores = NODES.stream().map(this::startRestore).toList();
      NODES.forEach(each -> assertRestored(each, restores.get(each)));
    }
  }

  /** Makes sure that a rejoin needs a snapshot. */
  private void purgeStartOfLog(int node) {
    await("a purged log")
        .pollInSameThread()
        .atMost(TIMEOUT)
        .until(() -> {
          workload.makeLargeChange();
          return machine(node)
              .run("ls raft/*/current")
              .lines()
              .noneMatch(file -> file.matches("log_(0-.*|inprogress_0)"));
        });
  }

  private void verify() throws InterruptedException {
    for (int node : NODES) {
      cluster.awaitServing(node, TIMEOUT);
    }
    workload.verify();
    List<GetStatusResponse> states = ReplicaComparator.atSameIndex(cluster, NODES, TIMEOUT);
    assertThat(ReplicaComparator.areEqual(states)).as(ReplicaComparator.describe(states)).isTrue();
    System.out.println("recovered with " + workload);
  }

  /** A directory is registered once it has become a voter. */
  private boolean hasRejoinedSince(int node, long revision) {
    String marker = machine(node).run("cat baton.marker");
    return testbed.admin().events(revision).stream()
        .filter(event -> event.getType().equals("COORDINATOR_REGISTERED"))
        .anyMatch(event -> marker.contains(event.getDetailsOrThrow("directory")));
  }

  private void forceElection() {
    int leader = cluster.leader().orElse(0);
    try {
      cluster
          .admin(leader, Duration.ofSeconds(1))
          .transferLeadership(
              TransferLeadershipRequest.newBuilder()
                  .setTo(cluster.id((leader + 1) % NODES.size()))
                  .build());
    } catch (StatusRuntimeException e) {
      System.out.println("the leadership transfer did not complete: " + e.getMessage());
    }
  }

  private ChildProcess startRestore(int node) {
    return machine(node).start("restore", RestoreCommands.restore(machine(node)));
  }

  private void assertRestored(int node, ChildProcess restore) {
    assertThat(exitCode(restore)).as(() -> machine(node).readLog("restore")).isZero();
  }

  private static int exitCode(ChildProcess child) {
    return child
        .process()
        .onExit()
        .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
        .join()
        .exitValue();
  }

  private Machine machine(int node) {
    return testbed.machine("n" + (node + 1));
  }
}
