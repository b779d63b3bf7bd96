package io.baton.jepsen.trials.upgrade;

import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.jepsen.cluster.AdminClient;
import io.baton.jepsen.trials.GuaranteeReport;
import io.baton.jepsen.trials.TimedHandover;
import io.baton.jepsen.trials.TrialCluster;
import io.baton.jepsen.trials.TrialMember;
import io.baton.proto.v1.Event;
import java.util.ArrayList;
import java.util.List;

/**
 * Moves the lease between an old and a new agent in a cluster at the latest feature level, with
 * {@code switchover} and {@code drain} of both the old and the new CLI. Each command must wait for
 * the handover. An agent must get a release request if and only if it supports feature level 3.
 */
final class MixedHandovers {
  private static final String RELEASE_REQUESTED = "LEASE_RELEASE_REQUESTED";
  private static final List<String> QUERIES =
      List.of(
          "status",
          "members",
          "leases",
          "history --limit 100",
          "timeline " + TrialCluster.GROUP,
          "explain " + TrialCluster.GROUP,
          "group describe " + TrialCluster.GROUP);

  private final TrialCluster trialCluster;
  private final TrialMember oldAgent;
  private final int oldLevel;
  private final InstalledRelease cli;
  private final GuaranteeReport report;

  private MixedHandovers(
      TrialCluster trialCluster,
      TrialMember oldAgent,
      int oldLevel,
      InstalledRelease cli,
      GuaranteeReport report) {
    this.trialCluster = trialCluster;
    this.oldAgent = oldAgent;
    this.oldLevel = oldLevel;
    this.cli = cli;
    this.report = report;
  }

  /**
   * Runs all handovers.
   *
   * @param oldMember the id of the only member that runs the old agent; a standby
   */
  static void run(
      TrialCluster trialCluster,
      String oldMember,
      InstalledRelease old,
      InstalledRelease current,
      GuaranteeReport report)
      throws InterruptedException {
    TrialMember oldAgent =
        trialCluster.members().stream()
            .filter(m -> m.id().equals(oldMember))
            .findFirst()
            .orElseThrow();
    for (InstalledRelease cli : List.of(old, current)) {
      new MixedHandovers(trialCluster, oldAgent, old.level(), cli, report).run();
    }
  }

  private void run() throws InterruptedException {
    TrialMember newAgent = trialCluster.active();
    switchoverTo(oldAgent);
    switchoverTo(newAgent);
    drainActive(TrialCluster.GROUP + " " + newAgent.id());
    if (trialCluster.active() != oldAgent) {
      switchoverTo(oldAgent);
    }
    drainActive("--host " + TrialCluster.hostOf(oldAgent.id()));

    List<String> emptyOutputs = new ArrayList<>();
    for (String query : QUERIES) {
      if (baton(query).isBlank()) {
        emptyOutputs.add(query + " printed nothing");
      }
    }
    report.check("the CLI of " + cli.name() + " shows the cluster afterwards", emptyOutputs);
  }

  private void switchoverTo(TrialMember target) throws InterruptedException {
    handOver("switchover " + TrialCluster.GROUP + " --to " + target.id(), List.of(target));
  }

  private void drainActive(String arguments) throws InterruptedException {
    handOver("drain " + arguments, trialCluster.standbys());
    var unused = baton("undrain " + arguments);
  }

  private void handOver(String subcommand, List<TrialMember> successors)
      throws InterruptedException {
    TrialMember holder = trialCluster.active();
    long epoch = trialCluster.group().getLeases(0).getEpoch();
    TimedHandover handover = new TimedHandover(trialCluster, holder, successors);
    long startNanos = System.nanoTime();

    var unused = baton(subcommand);

    List<String> violations = new ArrayList<>();
    if (trialCluster.group().getLeasesList().stream()
        .anyMatch(lease -> lease.getEpoch() == epoch)) {
      violations.add("the command returned while " + holder.id() + " still held the lease");
    }
    violations.addAll(handover.measureSince(startNanos).violations());
    TrialMember successor = trialCluster.awaitActive(successors);
    boolean requested = releaseWasRequested(epoch);
    if (requested != (holder != oldAgent || oldLevel >= FeatureLevel.THIRD)) {
      violations.add(
          holder.id() + (requested ? " got a release request" : " got no release request"));
    }
    report.check(
        "\"%s\" of %s moves the lease from %s to %s"
            .formatted(subcommand, cli.name(), describe(holder), describe(successor)),
        violations);
  }

  private boolean releaseWasRequested(long epoch) {
    try (AdminClient adminClient = new AdminClient(trialCluster.cluster().endpoints())) {
      return adminClient.events(epoch).stream()
          .filter(event -> event.getEpoch() == epoch)
          .map(Event::getType)
          .anyMatch(RELEASE_REQUESTED::equals);
    }
  }

  private String describe(TrialMember member) {
    return member == oldAgent ? "an old agent" : "a new agent";
  }

  private String baton(String subcommand) throws InterruptedException {
    String endpoints = String.join(",", trialCluster.cluster().endpoints());
    return CliResponses.run(cli.home(), endpoints, "table", subcommand);
  }
}
