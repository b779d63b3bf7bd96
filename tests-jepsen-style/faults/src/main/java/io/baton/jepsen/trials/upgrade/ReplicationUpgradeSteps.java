package io.baton.jepsen.trials.upgrade;

import io.baton.jepsen.cluster.AdminClient;
import io.baton.jepsen.cluster.AgentArguments;
import io.baton.jepsen.cluster.AgentEvent;
import io.baton.jepsen.cluster.AgentProcess;
import io.baton.jepsen.cluster.FencedRegister;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.trials.GuaranteeReport;
import io.baton.jepsen.trials.TrialCluster;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.ExplainRequest;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.Replication;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks a group with replication across the raise of the feature level. */
final class ReplicationUpgradeSteps {
  private static final String GROUP = "database";
  private static final String MEMBER = "old-replica";
  private static final String RULE = "NO_POSITION";
  private static final GroupSpec SPEC =
      GroupSpec.newBuilder().setReplication(Replication.REPLICATION_ASYNCHRONOUS).build();

  private final TrialCluster trialCluster;
  private final GuaranteeReport report;

  ReplicationUpgradeSteps(TrialCluster trialCluster, GuaranteeReport report) {
    this.trialCluster = trialCluster;
    this.report = report;
  }

  /** Checks that the setting is refused below level 3, and that the error gives the reason. */
  void checkRefused() {
    String outcome = createGroup().orElse("the group was created");
    report.check(
        "replication is refused below feature level 3",
        outcome.contains("level") ? List.of() : List.of(outcome));
    report.printDetail(outcome);
  }

  /** Checks that the same group can be created once the level has been raised. */
  void checkAccepted() {
    report.check("replication is accepted after the raise", createGroup().stream().toList());
  }

  /** Checks that an old agent gets no lease even as the only member, and that both CLIs say why. */
  void checkOldAgentIsNotPromoted(InstalledRelease old, InstalledRelease current)
      throws InterruptedException {
    List<String> violations = new ArrayList<>();
    try (AdminClient adminClient = newAdminClient();
        FencedRegister register = FencedRegister.open();
        AgentProcess agent = startAgent(old, register)) {
      Await.until(MEMBER + " to be ready", TrialCluster.TIMEOUT, this::isMemberReady);
      // A grant is made in the round that unblocks it, so none can follow after this.
      Await.until("the group's delays to end", TrialCluster.TIMEOUT, () -> !isBlocked(adminClient));
      String endpoints = String.join(",", trialCluster.cluster().endpoints());
      for (InstalledRelease cli : List.of(old, current)) {
        String output = CliResponses.run(cli.home(), endpoints, "table", "explain " + GROUP);
        if (!output.contains(MEMBER) || !output.contains(RULE)) {
          violations.add("explain of " + cli.name() + " printed: " + output);
        }
      }
      adminClient.events(0).stream()
          .filter(e -> e.getGroup().equals(GROUP) && e.getType().equals("LEASE_GRANTED"))
          .forEach(e -> violations.add(e.getText()));
      if (agent.events().stream().anyMatch(e -> e.kind() == AgentEvent.Kind.ACTIVATING)) {
        violations.add("onActive was called on " + MEMBER);
      }
    }
    report.check(
        "an agent of %s is not promoted in a group with replication, and explain says %s"
            .formatted(old.name(), RULE),
        violations);
  }

  private AgentProcess startAgent(InstalledRelease release, FencedRegister register) {
    LocalCluster cluster = trialCluster.cluster();
    AgentArguments arguments =
        AgentArguments.withoutPeriodicWrites(
            cluster.endpoints(), GROUP, MEMBER, register.address(), trialCluster.ttlMillis());
    return AgentProcess.start(
        AgentProcess.Plan.onLoopback(arguments, cluster.directory())
            .withClassPath(release.memberClasses()));
  }

  private boolean isMemberReady() {
    return trialCluster.status().getMembersList().stream()
        .anyMatch(m -> m.getGroup().equals(GROUP) && m.getReadiness() == Readiness.READINESS_READY);
  }

  private static boolean isBlocked(AdminClient adminClient) {
    ExplainRequest request = ExplainRequest.newBuilder().setGroup(GROUP).build();
    return !adminClient.client().read(false, stub -> stub.explain(request)).getHeldBack().isEmpty();
  }

  /** Tries to create the group, and returns the error if that is refused. */
  private Optional<String> createGroup() {
    try (AdminClient adminClient = newAdminClient()) {
      var unused = adminClient.create(GROUP, SPEC);
      return Optional.empty();
    } catch (CommandFailure refused) {
      return Optional.of(String.join(" ", refused.lines()));
    }
  }

  private AdminClient newAdminClient() {
    return new AdminClient(trialCluster.cluster().endpoints());
  }
}
