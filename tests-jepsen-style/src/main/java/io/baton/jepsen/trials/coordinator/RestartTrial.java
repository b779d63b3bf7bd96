package io.baton.jepsen.trials.coordinator;

import io.baton.jepsen.cluster.Await;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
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
 * Restarts coordinators after a snapshot and a log purge, and keeps one down until the others have
 * purged the entries that it needs. Each must recover the same state as the others.
 */
public final class RestartTrial {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final List<Integer> ALL = List.of(0, 1, 2);
  private static final int WRITERS = 8;

  private final TrialLog transcript;

  private RestartTrial(TrialLog transcript) {
    this.transcript = transcript;
  }

  public static Experiment experiment() {
    return (options, out) -> {
      TrialLog transcript = new TrialLog(out);
      new RestartTrial(transcript).run();
      return transcript.conclude("restart");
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
      write(cluster, () -> ALL.stream().allMatch(i -> first(cluster, i) > 0));
      sayLogs(cluster);
      ReplicaComparison.compare(cluster, ALL, PATIENCE, transcript);

      int leader = cluster.awaitLeader(PATIENCE);
      for (int node : List.of((leader + 1) % 3, leader)) {
        restart(cluster, node);
      }
      for (int i : ALL) {
        cluster.kill9(i);
      }
      transcript.say("all three coordinators were killed after a snapshot and a log purge");
      cluster.startAll();
      cluster.awaitServing();
      ReplicaComparison.compare(cluster, ALL, PATIENCE, transcript);

      awayForTooLong(cluster, (cluster.awaitLeader(PATIENCE) + 1) % 3);
      if (transcript.count() > 0) {
        cluster.keepFiles();
      }
    }
  }

  private void restart(LocalCluster cluster, int node) throws InterruptedException {
    cluster.kill9(node);
    cluster.start(node);
    cluster.awaitServing(node, PATIENCE);
    transcript.say("%s was killed and restarted", cluster.id(node));
    ReplicaComparison.compare(cluster, ALL, PATIENCE, transcript);
  }

  private void awayForTooLong(LocalCluster cluster, int node) throws InterruptedException {
    long applied = cluster.localStatus(node).map(GetStatusResponse::getAppliedIndex).orElseThrow();
    cluster.kill9(node);
    List<Integer> others = ALL.stream().filter(i -> i != node).toList();
    write(cluster, () -> others.stream().allMatch(i -> first(cluster, i) > applied + 1));
    transcript.say(
        "%s was down; it had applied entry %d, and the other logs begin at %d and %d",
        cluster.id(node), applied, first(cluster, others.get(0)), first(cluster, others.get(1)));
    cluster.start(node);
    cluster.awaitServing(node, PATIENCE);
    ReplicaComparison.compare(cluster, ALL, PATIENCE, transcript);
    restart(cluster, node);
    sayLogs(cluster);
    if (first(cluster, node) <= applied) {
      transcript.broken("%s never had a snapshot installed: its log has no gap", cluster.id(node));
    }
  }

  /** Sends commands until the condition holds. */
  private void write(LocalCluster cluster, BooleanSupplier enough) throws InterruptedException {
    List<GroupWriter> writers = new ArrayList<>();
    try {
      for (int i = 0; i < WRITERS; i++) {
        writers.add(
            new GroupWriter(
                "w" + i + "-" + Long.toString(System.nanoTime(), 36),
                cluster.endpoints(),
                transcript));
      }
      Await.until("snapshots and log purges", PATIENCE, enough);
    } finally {
      writers.forEach(GroupWriter::close);
    }
    transcript.say(
        "%d commands were acknowledged",
        writers.stream().mapToInt(w -> w.acknowledged().size()).sum());
  }

  private static long first(LocalCluster cluster, int node) {
    return LogFiles.firstEntry(cluster.dataDirectory(node)).orElse(0);
  }

  private void sayLogs(LocalCluster cluster) {
    for (int i : ALL) {
      transcript.say("  the log of %s begins at entry %d", cluster.id(i), first(cluster, i));
    }
  }
}
