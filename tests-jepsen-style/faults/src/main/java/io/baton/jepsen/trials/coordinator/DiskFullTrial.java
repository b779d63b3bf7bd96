package io.baton.jepsen.trials.coordinator;

import io.baton.jepsen.cluster.AdminClient;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.SmallDisk;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.ReplicaComparison;
import io.baton.jepsen.trials.TrialLog;
import io.baton.jepsen.trials.load.GroupWriter;
import io.baton.proto.v1.GetStatusRequest;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Fills the disk of a follower and then of the leader, each once gradually and once suddenly. The
 * coordinator must either keep serving or exit, and must start again when there is free space.
 */
public final class DiskFullTrial {
  private static final int DISK_MEGABYTES = 160;
  private static final long WATERMARK_BYTES = 48L << 20;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);
  private static final int WATCHED_SECONDS = 8;
  private static final List<Integer> ALL = List.of(0, 1, 2);

  private final TrialLog log;
  private final HttpClient http = HttpClient.newBuilder().connectTimeout(PROBE_TIMEOUT).build();

  private DiskFullTrial(TrialLog log) {
    this.log = log;
  }

  public static Experiment experiment() {
    return (options, out) -> {
      TrialLog log = new TrialLog(out);
      new DiskFullTrial(log).run();
      return log.finish("full");
    };
  }

  private void run() throws InterruptedException {
    ClusterPlan plan =
        ClusterPlan.of(3)
            .withFlags(
                "--advanced.disk-watermark=48MB",
                "--advanced.disk-floor=24MB",
                "--advanced.segment-size=1MB");
    List<SmallDisk> disks = new ArrayList<>();
    try (LocalCluster cluster = LocalCluster.prepared(plan)) {
      try {
        for (int i : ALL) {
          disks.add(SmallDisk.mount(cluster.dataDirectory(i), DISK_MEGABYTES));
        }
        cluster.startAll();
        cluster.awaitServing();
        for (boolean leader : new boolean[] {false, true}) {
          for (boolean gradually : new boolean[] {true, false}) {
            runCase(cluster, disks, leader, gradually);
          }
        }
      } finally {
        for (int i : ALL) {
          if (cluster.isRunning(i)) {
            cluster.kill9(i);
          }
        }
        disks.forEach(SmallDisk::close);
      }
    }
  }

  private void runCase(
      LocalCluster cluster, List<SmallDisk> disks, boolean leader, boolean gradually)
      throws InterruptedException {
    int node = (cluster.awaitLeader(TIMEOUT) + (leader ? 0 : 1)) % 3;
    String description = cluster.id(node) + (leader ? ", the leader," : ", a follower,");
    log.print("the disk of %s fills up %s", description, gradually ? "gradually" : "suddenly");
    SmallDisk disk = disks.get(node);
    Map<String, Long> acknowledged;
    try (GroupWriter writer =
        GroupWriter.tolerant("f" + System.nanoTime() % 1_000_000, cluster.endpoints(), log)) {
      if (gradually) {
        disk.fillTo(WATERMARK_BYTES - (8 << 20));
        TimeUnit.SECONDS.sleep(2);
        requireServing(cluster, node, "read-only");
      }
      disk.fillTo(0);
      awaitExitOrService(cluster, node);
      requireCluster(cluster);
      disk.empty();
      if (!cluster.isRunning(node)) {
        cluster.start(node);
      }
      try {
        cluster.awaitServing(node, TIMEOUT);
      } catch (IllegalStateException failure) {
        log.recordViolation(
            "%s does not restart: %s", description, LogFiles.lastLine(cluster.log(node)));
        throw failure;
      }
      int before = writer.acknowledged().size();
      Await.until(
          "commands to be acknowledged again",
          TIMEOUT,
          () -> writer.acknowledged().size() > before);
      acknowledged = writer.acknowledged();
    }
    log.print("  %s is serving again", cluster.id(node));
    ReplicaComparison.compare(cluster, ALL, TIMEOUT, log);
    check(cluster, acknowledged);
  }

  private void awaitExitOrService(LocalCluster cluster, int node) throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(WATCHED_SECONDS);
    while (cluster.isRunning(node) && System.nanoTime() - end < 0) {
      TimeUnit.MILLISECONDS.sleep(100);
    }
    if (cluster.isRunning(node)) {
      requireServing(cluster, node, "full");
      return;
    }
    int status = cluster.terminate(node);
    String lastLine = LogFiles.lastLine(cluster.log(node));
    log.print("  %s exited with status %d: %s", cluster.id(node), status, lastLine);
    if (status == 0 || !lastLine.startsWith("baton: ")) {
      log.recordViolation(
          "%s exited without a proper error: status %d, last line: %s",
          cluster.id(node), status, lastLine);
    }
  }

  /**
   * Checks that a running coordinator responds, and that it serves a linearizable read if it
   * reports itself as the leader.
   */
  private void requireServing(LocalCluster cluster, int node, String diskState)
      throws InterruptedException {
    String id = cluster.id(node);
    try {
      HttpRequest health =
          HttpRequest.newBuilder(URI.create("http://" + cluster.httpAddress(node) + "/health"))
              .timeout(PROBE_TIMEOUT)
              .build();
      int status = http.send(health, HttpResponse.BodyHandlers.discarding()).statusCode();
      var local =
          cluster
              .admin(node, PROBE_TIMEOUT)
              .getStatus(GetStatusRequest.newBuilder().setLocal(true).build());
      boolean isLeader = local.getLeaderId().equals(id);
      if (isLeader) {
        cluster.admin(node, PROBE_TIMEOUT).getStatus(GetStatusRequest.getDefaultInstance());
      }
      log.print(
          "  %s (%s): /health returned %d; served a local read%s",
          id, diskState, status, isLeader ? " and, as the leader, a linearizable one" : "");
      if (status != 200) {
        log.recordViolation(
            "%s is running (%s) but is not healthy: HTTP %d", id, diskState, status);
      }
    } catch (IOException | StatusRuntimeException unresponsive) {
      if (cluster.isRunning(node)) {
        log.recordViolation(
            "%s is running (%s) but does not serve requests: %s", id, diskState, unresponsive);
      }
    }
  }

  private void requireCluster(LocalCluster cluster) throws InterruptedException {
    long startNanos = System.nanoTime();
    int leader = cluster.awaitLeader(TIMEOUT);
    log.print(
        "  the cluster responds, with leader %s (waited %.1f s)",
        cluster.id(leader), (System.nanoTime() - startNanos) / 1e9);
  }

  private void check(LocalCluster cluster, Map<String, Long> acknowledged) {
    try (AdminClient adminClient = new AdminClient(cluster.endpoints())) {
      var present = adminClient.groups().keySet();
      acknowledged.keySet().stream()
          .filter(group -> !present.contains(group))
          .forEach(
              group ->
                  log.recordViolation(
                      "the creation of group %s was acknowledged, but the group is missing",
                      group));
    }
    log.print("  %d acknowledged commands checked", acknowledged.size());
  }
}
