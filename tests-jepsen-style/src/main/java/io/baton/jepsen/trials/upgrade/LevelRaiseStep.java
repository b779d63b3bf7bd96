package io.baton.jepsen.trials.upgrade;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.jepsen.cluster.Await;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.trials.GuaranteeReport;
import io.baton.jepsen.trials.RetryingAdminClient;
import io.baton.jepsen.trials.TrialCluster;
import io.baton.jepsen.trials.UnaffectedMembers;
import io.baton.jepsen.trials.coordinator.LogFiles;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.AddCoordinatorRequest;
import java.util.List;
import java.util.Optional;

/**
 * The last step of an upgrade: raises the cluster's feature level, and checks that coordinators of
 * the old release are then rejected without affecting the members.
 */
final class LevelRaiseStep {
  private final LocalCluster cluster;
  private final InstalledRelease old;
  private final InstalledRelease today;
  private final GuaranteeReport promises;

  private LevelRaiseStep(
      LocalCluster cluster,
      InstalledRelease old,
      InstalledRelease today,
      GuaranteeReport promises) {
    this.cluster = cluster;
    this.old = old;
    this.today = today;
    this.promises = promises;
  }

  /** Runs the step on a cluster whose coordinators all run the current version. */
  static void run(
      TrialCluster stage, InstalledRelease old, InstalledRelease today, GuaranteeReport promises)
      throws InterruptedException {
    UnaffectedMembers members = new UnaffectedMembers(stage.members());
    LevelRaiseStep step = new LevelRaiseStep(stage.cluster(), old, today, promises);
    step.raise();
    step.startOnNewData((stage.cluster().awaitLeader(TrialCluster.PATIENCE) + 1) % 3);
    step.addStranger();
    promises.judge("no role changed meanwhile", members.disturbed());
  }

  private void raise() throws InterruptedException {
    JsonObject before = status();
    promises.judge(
        "status reports that the feature level can be raised",
        before.has("possible_level") ? List.of() : List.of(before.toString()));
    var unused = command("cluster raise-level --reason upgraded");
    int level = status().get("featureLevel").getAsInt();
    promises.judge(
        "the cluster is at level " + FeatureLevel.LATEST,
        level == FeatureLevel.LATEST ? List.of() : List.of("it is at level " + level));
  }

  private JsonObject status() throws InterruptedException {
    return JsonParser.parseString(command("status")).getAsJsonObject();
  }

  private String command(String verb) throws InterruptedException {
    return CliResponses.run(today.home(), String.join(",", cluster.endpoints()), verb);
  }

  private void startOnNewData(int node) throws InterruptedException {
    String id = cluster.id(node);
    var unused = cluster.terminate(node);
    cluster.install(node, old.home());
    cluster.start(node);
    Await.until(id + " to exit by itself", TrialCluster.PATIENCE, () -> !cluster.isRunning(node));
    int status = cluster.status(node).orElseThrow();
    promises.judge(
        "%s with %s refuses to run on data of the new level".formatted(id, old.name()),
        status == 0 ? List.of("it exited with status 0") : List.of());
    promises.say(LogFiles.lastLine(cluster.log(node)));
    try (RetryingAdminClient commands = new RetryingAdminClient(cluster.endpoints())) {
      long revision = commands.change(TrialCluster.GROUP, 20_000);
      promises.say("the other coordinators keep serving: revision " + revision);
    }
    cluster.install(node, today.home());
    cluster.start(node);
    cluster.awaitServing(node, TrialCluster.PATIENCE);
  }

  private void addStranger() throws InterruptedException {
    int stranger = cluster.plan();
    cluster.install(stranger, old.home());
    cluster.start(stranger);
    AddCoordinatorRequest request =
        AddCoordinatorRequest.newBuilder()
            .setId(cluster.id(stranger))
            .setApiAddress(cluster.apiAddress(stranger))
            .setHttpAddress(cluster.httpAddress(stranger))
            .setRaftAddress(cluster.raftAddress(stranger))
            .build();
    try (RetryingAdminClient commands = new RetryingAdminClient(cluster.endpoints())) {
      // Until the new coordinator can report its feature level, it is rejected for another reason.
      String refusal =
          Await.value(
              cluster.id(stranger) + " to be rejected because of its feature level",
              TrialCluster.PATIENCE,
              () -> refusal(commands, request).filter(words -> words.contains("level")));
      promises.judge("a new coordinator that runs " + old.name() + " is rejected", List.of());
      promises.say(refusal);
    } finally {
      cluster.kill9(stranger);
    }
  }

  /** Tries to add the coordinator, and returns the reason for the rejection. */
  private static Optional<String> refusal(
      RetryingAdminClient commands, AddCoordinatorRequest request) {
    try {
      var unused = commands.client().once(stub -> stub.addCoordinator(request));
      throw new IllegalStateException(
          request.getId() + " was added, but should have been rejected");
    } catch (CommandFailure refused) {
      return Optional.of(String.join(" ", refused.lines()));
    }
  }
}
