package io.baton.jepsen.trials.coordinator;

import io.baton.jepsen.cluster.Await;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.ReplicaComparison;
import io.baton.jepsen.trials.RetryingAdminClient;
import io.baton.jepsen.trials.TrialLog;
import io.baton.jepsen.trials.load.AgentFleet;
import io.baton.jepsen.trials.load.FleetListener;
import io.baton.jepsen.trials.load.GroupWriter;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Lease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Kills all coordinators at the same moment under load, and restarts them. No acknowledged write
 * may be lost, no epoch may decrease, and the agents must reconnect by themselves.
 */
public final class KillAllTrial {
  private static final int ROUNDS = 5;
  private static final int WRITERS = 4;
  private static final int GROUPS = 6;
  private static final int AGENTS = 24;
  private static final int TTL_MILLIS = 3_000;
  private static final int LOAD_SECONDS = 4;
  private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(90);

  private final TrialLog log;

  private KillAllTrial(TrialLog log) {
    this.log = log;
  }

  public static Experiment experiment() {
    return (options, out) -> {
      TrialLog log = new TrialLog(out);
      new KillAllTrial(log).run();
      return log.finish("killall");
    };
  }

  private void run() throws InterruptedException {
    try (LocalCluster cluster = LocalCluster.started(ClusterPlan.of(3));
        RetryingAdminClient adminClient = new RetryingAdminClient(cluster.endpoints())) {
      List<String> groups = IntStream.range(0, GROUPS).mapToObj(i -> "g" + i).toList();
      for (String group : groups) {
        adminClient.create(group, TTL_MILLIS);
      }
      FleetListener listener = new FleetListener(log);
      List<GroupWriter> writers = new ArrayList<>();
      try (AgentFleet fleet = new AgentFleet()) {
        fleet.start(AGENTS, groups, cluster.endpoints(), listener);
        awaitFleet(fleet);
        for (int i = 0; i < WRITERS; i++) {
          writers.add(new GroupWriter("w" + i, cluster.endpoints(), log));
        }
        for (int round = 1; round <= ROUNDS; round++) {
          TimeUnit.SECONDS.sleep(LOAD_SECONDS);
          killAndRestart(round, cluster, fleet, writers);
          check(round, adminClient, listener, writers);
        }
      } finally {
        writers.forEach(GroupWriter::close);
      }
      check(ROUNDS + 1, adminClient, listener, writers);
      ReplicaComparison.compare(cluster, List.of(0, 1, 2), Duration.ofSeconds(30), log);
      if (log.violationCount() > 0) {
        cluster.keepFiles();
      }
    }
  }

  private void killAndRestart(
      int round, LocalCluster cluster, AgentFleet fleet, List<GroupWriter> writers)
      throws InterruptedException {
    int before = acknowledged(writers).size();
    List<Thread> killers =
        IntStream.range(0, cluster.size())
            .mapToObj(i -> new Thread(() -> cluster.kill9(i), "kill-" + i))
            .toList();
    killers.forEach(Thread::start);
    for (Thread killer : killers) {
      killer.join();
    }
    long killedNanos = System.nanoTime();
    cluster.startAll();
    cluster.awaitServing();
    double served = (System.nanoTime() - killedNanos) / 1e9;
    awaitFleet(fleet);
    int afterRestart = acknowledged(writers).size();
    Await.until(
        "commands after the restart",
        RECOVERY_TIMEOUT,
        () -> acknowledged(writers).size() >= afterRestart + WRITERS);
    log.print(
        "round %d: killed after %d acknowledged commands; serving after %.1f s; %d agents connected"
            + " and %d active after %.1f s",
        round,
        before,
        served,
        fleet.connected(),
        fleet.active(),
        (System.nanoTime() - killedNanos) / 1e9);
  }

  private static void awaitFleet(AgentFleet fleet) throws InterruptedException {
    try {
      Await.until(
          "every agent to connect and every group to have an active member",
          RECOVERY_TIMEOUT,
          () -> fleet.connected() == fleet.size() && fleet.active() == GROUPS);
    } catch (IllegalStateException failure) {
      throw new IllegalStateException(
          "%d of %d agents are connected, %d of %d groups are active; the agents report: %s"
              .formatted(fleet.connected(), fleet.size(), fleet.active(), GROUPS, fleet.problems()),
          failure);
    }
  }

  /** Checks that a read returns everything that was acknowledged before it. */
  private void check(
      int round,
      RetryingAdminClient adminClient,
      FleetListener listener,
      List<GroupWriter> writers) {
    Map<String, Long> acknowledged = acknowledged(writers);
    Map<String, Long> epochs = listener.newestEpochs();
    Map<String, Group> present = adminClient.groups();
    int missing = 0;
    for (Map.Entry<String, Long> created : acknowledged.entrySet()) {
      Group group = present.get(created.getKey());
      if (group == null || group.getCreatedRevision() != created.getValue()) {
        missing++;
        log.recordViolation(
            "round %d: group %s, acknowledged at revision %d, is %s",
            round,
            created.getKey(),
            created.getValue(),
            group == null ? "missing" : "at creation revision " + group.getCreatedRevision());
      }
    }
    epochs.forEach((group, epoch) -> checkEpoch(round, present.get(group), epoch));
    log.print(
        "  %d acknowledged commands checked, %d missing; epochs %s",
        acknowledged.size(), missing, new TreeMap<>(epochs));
  }

  private void checkEpoch(int round, @Nullable Group group, long epoch) {
    if (group == null) {
      return;
    }
    for (Lease lease : group.getLeasesList()) {
      if (lease.getEpoch() < epoch) {
        log.recordViolation(
            "round %d: group %s is at epoch %d, but epoch %d was granted earlier",
            round, group.getName(), lease.getEpoch(), epoch);
      }
    }
  }

  private static Map<String, Long> acknowledged(List<GroupWriter> writers) {
    Map<String, Long> all = new TreeMap<>();
    writers.forEach(writer -> all.putAll(writer.acknowledged()));
    return all;
  }
}
