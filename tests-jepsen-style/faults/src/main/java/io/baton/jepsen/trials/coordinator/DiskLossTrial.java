package io.baton.jepsen.trials.coordinator;

import io.baton.jepsen.cluster.Await;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.TemporaryDirectories;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.ReplicaComparison;
import io.baton.jepsen.trials.RetryingAdminClient;
import io.baton.jepsen.trials.TrialLog;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.AddCoordinatorRequest;
import io.baton.proto.v1.RemoveCoordinatorRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Wipes the disk of a coordinator. The coordinator must never vote again under its id, even if its
 * vote would complete a majority. After it is removed and added under a new id, it must catch up.
 */
public final class DiskLossTrial {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int COMMANDS = 50;
  private static final int WATCHED_SECONDS = 5;

  private final TrialLog log;

  private DiskLossTrial(TrialLog log) {
    this.log = log;
  }

  public static Experiment experiment() {
    return (options, out) -> {
      TrialLog log = new TrialLog(out);
      new DiskLossTrial(log).run();
      return log.finish("wipe");
    };
  }

  private void run() throws InterruptedException {
    try (LocalCluster cluster = LocalCluster.started(ClusterPlan.of(3));
        RetryingAdminClient adminClient = new RetryingAdminClient(cluster.endpoints())) {
      Map<String, Long> acknowledged = new TreeMap<>();
      create(adminClient, "before", acknowledged);
      int wiped = (cluster.awaitLeader(TIMEOUT) + 1) % 3;
      int survivor = (wiped + 1) % 3;
      int absent = (wiped + 2) % 3;

      for (int i = 0; i < 3; i++) {
        cluster.kill9(i);
      }
      TemporaryDirectories.delete(cluster.dataDirectory(wiped));
      log.print(
          "%s is wiped, %s is down: the vote of %s would elect %s",
          cluster.id(wiped), cluster.id(absent), cluster.id(wiped), cluster.id(survivor));
      cluster.start(survivor);
      cluster.start(wiped);
      awaitRefusal(cluster, wiped);
      TimeUnit.SECONDS.sleep(WATCHED_SECONDS);
      if (cluster.leader().isPresent()) {
        log.recordViolation("%s became the leader without a majority", cluster.id(survivor));
      }
      cluster.start(absent);
      cluster.awaitServing(survivor, TIMEOUT);
      cluster.awaitServing(absent, TIMEOUT);
      create(adminClient, "without", acknowledged);
      cluster.start(wiped);
      awaitRefusal(cluster, wiped);

      int added = replace(cluster, adminClient, wiped);
      create(adminClient, "after", acknowledged);
      ReplicaComparison.compare(cluster, List.of(survivor, absent, added), TIMEOUT, log);
      cluster.start(wiped);
      awaitRefusal(cluster, wiped);

      cluster.kill9(absent);
      create(adminClient, "with", acknowledged);
      log.print(
          "with %s down, %s votes and commands succeed", cluster.id(absent), cluster.id(added));
      checkAll(adminClient, acknowledged);
      if (log.violationCount() > 0) {
        cluster.keepFiles();
      }
    }
  }

  private static void create(
      RetryingAdminClient adminClient, String name, Map<String, Long> acknowledged) {
    for (int i = 0; i < COMMANDS; i++) {
      acknowledged.put(name + "-" + i, adminClient.create(name + "-" + i, 5_000));
    }
  }

  private void awaitRefusal(LocalCluster cluster, int wiped) throws InterruptedException {
    Await.until(
        cluster.id(wiped) + " to refuse to start with its empty directory",
        TIMEOUT,
        () -> !cluster.isRunning(wiped));
    int status = cluster.terminate(wiped);
    String lastLine = LogFiles.lastLine(cluster.log(wiped));
    log.print("  %s exited with status %d: %s", cluster.id(wiped), status, lastLine);
    if (status == 0 || !lastLine.contains("coordinator " + cluster.id(wiped))) {
      log.recordViolation(
          "%s did not report why it refuses to start: status %d, last line: %s",
          cluster.id(wiped), status, lastLine);
    }
  }

  /** Replaces the wiped coordinator, and returns the index of the new one. */
  private int replace(LocalCluster cluster, RetryingAdminClient adminClient, int wiped)
      throws InterruptedException {
    var remaining =
        adminClient
            .client()
            .sendWithoutRetry(
                stub ->
                    stub.removeCoordinator(
                        RemoveCoordinatorRequest.newBuilder()
                            .setId(cluster.id(wiped))
                            .setAllowShrink(true)
                            .build()));
    log.print(
        "%s was removed; %d coordinators remain",
        cluster.id(wiped), remaining.getCoordinatorsCount());
    int added = cluster.plan();
    cluster.start(added);
    AddCoordinatorRequest request =
        AddCoordinatorRequest.newBuilder()
            .setId(cluster.id(added))
            .setApiAddress(cluster.apiAddress(added))
            .setHttpAddress(cluster.httpAddress(added))
            .setRaftAddress(cluster.raftAddress(added))
            .build();
    long startNanos = System.nanoTime();
    Await.until(cluster.id(added) + " to be added", TIMEOUT, () -> tryAdd(adminClient, request));
    cluster.awaitServing(added, TIMEOUT);
    log.print(
        "%s was added and is serving after %.1f s",
        cluster.id(added), (System.nanoTime() - startNanos) / 1e9);
    return added;
  }

  /**
   * Tries to add the coordinator. The request fails with a precondition error until the new
   * coordinator can report its data directory.
   */
  private boolean tryAdd(RetryingAdminClient adminClient, AddCoordinatorRequest request) {
    try {
      adminClient.client().sendWithoutRetry(stub -> stub.addCoordinator(request));
      return true;
    } catch (CommandFailure refused) {
      if (refused.code() != ExitCode.PRECONDITION) {
        throw refused;
      }
      return false;
    }
  }

  private void checkAll(RetryingAdminClient adminClient, Map<String, Long> acknowledged) {
    var present = adminClient.groups();
    acknowledged.forEach(
        (group, revision) -> {
          if (!present.containsKey(group)
              || present.get(group).getCreatedRevision() != revision.longValue()) {
            log.recordViolation(
                "group %s, acknowledged at revision %d, is missing", group, revision);
          }
        });
    log.print("%d acknowledged commands checked", acknowledged.size());
  }
}
