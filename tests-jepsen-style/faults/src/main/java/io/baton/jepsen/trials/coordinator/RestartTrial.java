package io.baton.jepsen.trials.coordinator;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.ReplicaComparison;
import io.baton.jepsen.trials.TrialLog;
import io.baton.jepsen.trials.load.GroupWriter;
import io.baton.proto.v1.GetStatusResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Keeps a coordinator down until the others have purged the entries that it needs. It must install
 * a snapshot, and have the same state as the others, also after another restart.
 */
public final class RestartTrial {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final List<Integer> ALL = List.of(0, 1, 2);
  private static final int WRITERS = 8;

  private final TrialLog log;

  private RestartTrial(TrialLog log) {
    this.log = log;
  }

  public static Experiment experiment() {
    return (options, out) -> {
      TrialLog log = new TrialLog(out);
      new RestartTrial(log).run();
      return log.finish("restart");
    };
  }

  private void run() throws InterruptedException {
    ClusterPlan plan =
        ClusterPlan.of(3)
            .withFlags(
                "--advanced.snapshot-entries=200",
                "--advanced.kept-entries=100",
                "--advanced.segment-size=64KB");
    try (LocalCluster cluster = LocalCluster.started(plan)) {
      write(cluster, () -> ALL.stream().allMatch(i -> firstEntry(cluster, i) > 0));
      printLogStarts(cluster);
      ReplicaComparison.compare(cluster, ALL, TIMEOUT, log);

      restartAfterPurge(cluster, (cluster.awaitLeader(TIMEOUT) + 1) % 3);
      if (log.violationCount() > 0) {
        cluster.keepFiles();
      }
    }
  }

  private void restart(LocalCluster cluster, int node) throws InterruptedException {
    cluster.kill9(node);
    cluster.start(node);
    cluster.awaitServing(node, TIMEOUT);
    log.print("%s was killed and restarted", cluster.id(node));
    ReplicaComparison.compare(cluster, ALL, TIMEOUT, log);
  }

  private void restartAfterPurge(LocalCluster cluster, int node) throws InterruptedException {
    long applied = cluster.localStatus(node).map(GetStatusResponse::getAppliedIndex).orElseThrow();
    cluster.kill9(node);
    List<Integer> others = ALL.stream().filter(i -> i != node).toList();
    write(cluster, () -> others.stream().allMatch(i -> firstEntry(cluster, i) > applied + 1));
    log.print(
        "%s was down; it had applied entry %d, and the other logs begin at %d and %d",
        cluster.id(node),
        applied,
        firstEntry(cluster, others.get(0)),
        firstEntry(cluster, others.get(1)));
    cluster.start(node);
    cluster.awaitServing(node, TIMEOUT);
    ReplicaComparison.compare(cluster, ALL, TIMEOUT, log);
    restart(cluster, node);
    printLogStarts(cluster);
    if (firstEntry(cluster, node) <= applied) {
      log.recordViolation(
          "%s never had a snapshot installed: its log has no gap", cluster.id(node));
    }
  }

  /** Sends commands until the condition holds. */
  private void write(LocalCluster cluster, BooleanSupplier condition) throws InterruptedException {
    List<GroupWriter> writers = new ArrayList<>();
    try {
      for (int i = 0; i < WRITERS; i++) {
        writers.add(
            new GroupWriter(
                "w" + i + "-" + Long.toString(System.nanoTime(), 36), cluster.endpoints(), log));
      }
      Await.until("snapshots and log purges", TIMEOUT, condition);
    } finally {
      writers.forEach(GroupWriter::close);
    }
    log.print(
        "%d commands were acknowledged",
        writers.stream().mapToInt(w -> w.acknowledged().size()).sum());
  }

  private static long firstEntry(LocalCluster cluster, int node) {
    return LogFiles.firstEntry(cluster.dataDirectory(node)).orElse(0);
  }

  private void printLogStarts(LocalCluster cluster) {
    for (int i : ALL) {
      log.print("  the log of %s begins at entry %d", cluster.id(i), firstEntry(cluster, i));
    }
  }
}
