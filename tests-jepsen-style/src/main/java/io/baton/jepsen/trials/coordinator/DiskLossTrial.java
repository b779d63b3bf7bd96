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
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final int COMMANDS = 50;
  private static final int WATCHED_SECONDS = 5;

  private final TrialLog transcript;

  private DiskLossTrial(TrialLog transcript) {
    this.transcript = transcript;
  }

  public static Experiment experiment() {
    return (options, out) -> {
      TrialLog transcript = new TrialLog(out);
      new DiskLossTrial(transcript).run();
      return transcript.conclude("wipe");
    };
  }

  private void run() throws InterruptedException {
    try (LocalCluster cluster = LocalCluster.started(ClusterPlan.of(3));
        RetryingAdminClient commands = new RetryingAdminClient(cluster.endpoints())) {
      Map<String, Long> acknowledged = new TreeMap<>();
      create(commands, "before", acknowledged);
      int wiped = (cluster.awaitLeader(PATIENCE) + 1) % 3;
      int witness = (wiped + 1) % 3;
      int absent = (wiped + 2) % 3;

      for (int i = 0; i < 3; i++) {
        cluster.kill9(i);
      }
      TemporaryDirectories.delete(cluster.dataDirectory(wiped));
      transcript.say(
          "%s is wiped, %s is down: the vote of %s would elect %s",
          cluster.id(wiped), cluster.id(absent), cluster.id(wiped), cluster.id(witness));
      cluster.start(witness);
      cluster.start(wiped);
      awaitRefusal(cluster, wiped);
      TimeUnit.SECONDS.sleep(WATCHED_SECONDS);
      if (cluster.leader().isPresent()) {
        transcript.broken("%s became the leader without a majority", cluster.id(witness));
      }
      cluster.start(absent);
      cluster.awaitServing(witness, PATIENCE);
      cluster.awaitServing(absent, PATIENCE);
      create(commands, "without", acknowledged);
      cluster.start(wiped);
      awaitRefusal(cluster, wiped);

      int added = replace(cluster, commands, wiped);
      create(commands, "after", acknowledged);
      ReplicaComparison.compare(cluster, List.of(witness, absent, added), PATIENCE, transcript);
      cluster.start(wiped);
      awaitRefusal(cluster, wiped);

      cluster.kill9(absent);
      create(commands, "with", acknowledged);
      transcript.say(
          "with %s down, %s votes and commands succeed", cluster.id(absent), cluster.id(added));
      checkAll(commands, acknowledged);
      if (transcript.count() > 0) {
        cluster.keepFiles();
      }
    }
  }

  private static void create(
      RetryingAdminClient commands, String name, Map<String, Long> acknowledged) {
    for (int i = 0; i < COMMANDS; i++) {
      acknowledged.put(name + "-" + i, commands.create(name + "-" + i, 5_000));
    }
  }

  private void awaitRefusal(LocalCluster cluster, int wiped) throws InterruptedException {
    Await.until(
        cluster.id(wiped) + " to refuse to start with its empty directory",
        PATIENCE,
        () -> !cluster.isRunning(wiped));
    int status = cluster.terminate(wiped);
    String lastLine = LogFiles.lastLine(cluster.log(wiped));
    transcript.say("  %s exited with status %d: %s", cluster.id(wiped), status, lastLine);
    if (status == 0 || !lastLine.contains("coordinator " + cluster.id(wiped))) {
      transcript.broken(
          "%s did not report why it refuses to start: status %d, last line: %s",
          cluster.id(wiped), status, lastLine);
    }
  }

  /** Replaces the wiped coordinator, and returns the index of the new one. */
  private int replace(LocalCluster cluster, RetryingAdminClient commands, int wiped)
      throws InterruptedException {
    var left =
        commands
            .client()
            .once(
                stub ->
                    stub.removeCoordinator(
                        RemoveCoordinatorRequest.newBuilder()
                            .setId(cluster.id(wiped))
                            .setAllowShrink(true)
                            .build()));
    transcript.say(
        "%s was removed; %d coordinators remain", cluster.id(wiped), left.getCoordinatorsCount());
    int added = cluster.plan();
    cluster.start(added);
    AddCoordinatorRequest request =
        AddCoordinatorRequest.newBuilder()
            .setId(cluster.id(added))
            .setApiAddress(cluster.apiAddress(added))
            .setHttpAddress(cluster.httpAddress(added))
            .setRaftAddress(cluster.raftAddress(added))
            .build();
    long begun = System.nanoTime();
    Await.until(cluster.id(added) + " to be added", PATIENCE, () -> isAdded(commands, request));
    cluster.awaitServing(added, PATIENCE);
    transcript.say(
        "%s was added and is serving after %.1f s",
        cluster.id(added), (System.nanoTime() - begun) / 1e9);
    return added;
  }

  /**
   * Tries to add the coordinator. The request fails with a precondition error until the new
   * coordinator can report its data directory.
   */
  private boolean isAdded(RetryingAdminClient commands, AddCoordinatorRequest request) {
    try {
      commands.client().once(stub -> stub.addCoordinator(request));
      return true;
    } catch (CommandFailure refused) {
      if (refused.code() != ExitCode.PRECONDITION) {
        throw refused;
      }
      return false;
    }
  }

  private void checkAll(RetryingAdminClient commands, Map<String, Long> acknowledged) {
    var present = commands.groups();
    acknowledged.forEach(
        (group, revision) -> {
          if (!present.containsKey(group)
              || present.get(group).getCreatedRevision() != revision.longValue()) {
            transcript.broken("group %s, acknowledged at revision %d, is missing", group, revision);
          }
        });
    transcript.say("%d acknowledged commands checked", acknowledged.size());
  }
}
