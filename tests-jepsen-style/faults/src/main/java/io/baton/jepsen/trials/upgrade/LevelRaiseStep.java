package io.baton.jepsen.trials.upgrade;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.jepsen.cluster.AdminClient;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.trials.GuaranteeReport;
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
  private final InstalledRelease current;
  private final GuaranteeReport report;

  private LevelRaiseStep(
      LocalCluster cluster,
      InstalledRelease old,
      InstalledRelease current,
      GuaranteeReport report) {
    this.cluster = cluster;
    this.old = old;
    this.current = current;
    this.report = report;
  }

  /** Runs the step on a cluster whose coordinators all run the current version. */
  static void run(
      TrialCluster trialCluster,
      InstalledRelease old,
      InstalledRelease current,
      GuaranteeReport report)
      throws InterruptedException {
    UnaffectedMembers members = new UnaffectedMembers(trialCluster.members());
    LevelRaiseStep step = new LevelRaiseStep(trialCluster.cluster(), old, current, report);
    step.raise();
    step.startOnNewData((trialCluster.cluster().awaitLeader(TrialCluster.TIMEOUT) + 1) % 3);
    step.addOldCoordinator();
    report.check("no role changed meanwhile", members.roleChanges());
  }

  private void raise() throws InterruptedException {
    JsonObject before = status();
    report.check(
        "status reports that the feature level can be raised",
        before.has("possible_level") ? List.of() : List.of(before.toString()));
    RejoinStep rejoin =
        new RejoinStep(cluster, cluster.awaitLeader(TrialCluster.TIMEOUT), current, report);
    rejoin.wipe();
    if (old.level() < FeatureLevel.THIRD) {
      rejoin.checkRefused();
    }
    var unused = runCli("cluster raise-level --reason upgraded");
    rejoin.checkRejoins();
    int level = status().get("featureLevel").getAsInt();
    report.check(
        "the cluster is at level " + FeatureLevel.LATEST,
        level == FeatureLevel.LATEST ? List.of() : List.of("it is at level " + level));
  }

  private JsonObject status() throws InterruptedException {
    return JsonParser.parseString(runCli("status")).getAsJsonObject();
  }

  private String runCli(String subcommand) throws InterruptedException {
    return CliResponses.run(current.home(), String.join(",", cluster.endpoints()), subcommand);
  }

  private void startOnNewData(int node) throws InterruptedException {
    String id = cluster.id(node);
    var unused = cluster.terminate(node);
    cluster.install(node, old.home());
    cluster.start(node);
    Await.until(id + " to exit by itself", TrialCluster.TIMEOUT, () -> !cluster.isRunning(node));
    int status = cluster.status(node).orElseThrow();
    report.check(
        "%s with %s refuses to run on data of the new level".formatted(id, old.name()),
        status == 0 ? List.of("it exited with status 0") : List.of());
    report.printDetail(LogFiles.lastLine(cluster.log(node)));
    try (AdminClient adminClient = new AdminClient(cluster.endpoints())) {
      long revision = adminClient.updatePromoteDeadline(TrialCluster.GROUP, 20_000);
      report.printDetail("the other coordinators keep serving: revision " + revision);
    }
    cluster.install(node, current.home());
    cluster.start(node);
    cluster.awaitServing(node, TrialCluster.TIMEOUT);
  }

  private void addOldCoordinator() throws InterruptedException {
    int oldNode = cluster.plan();
    cluster.install(oldNode, old.home());
    cluster.start(oldNode);
    AddCoordinatorRequest request =
        AddCoordinatorRequest.newBuilder()
            .setId(cluster.id(oldNode))
            .setApiAddress(cluster.apiAddress(oldNode))
            .setHttpAddress(cluster.httpAddress(oldNode))
            .setRaftAddress(cluster.raftAddress(oldNode))
            .build();
    try (AdminClient adminClient = new AdminClient(cluster.endpoints())) {
      // Until the new coordinator can report its feature level, it is rejected for another reason.
      String rejection =
          Await.value(
              cluster.id(oldNode) + " to be rejected because of its feature level",
              TrialCluster.TIMEOUT,
              () -> rejection(adminClient, request).filter(message -> message.contains("level")));
      report.check("a new coordinator that runs " + old.name() + " is rejected", List.of());
      report.printDetail(rejection);
    } finally {
      cluster.kill9(oldNode);
    }
  }

  /** Tries to add the coordinator, and returns the reason for the rejection. */
  private static Optional<String> rejection(
      AdminClient adminClient, AddCoordinatorRequest request) {
    try {
      var unused = adminClient.client().sendWithoutRetry(stub -> stub.addCoordinator(request));
      throw new IllegalStateException(
          request.getId() + " was added, but should have been rejected");
    } catch (CommandFailure refused) {
      return Optional.of(String.join(" ", refused.lines()));
    }
  }
}
