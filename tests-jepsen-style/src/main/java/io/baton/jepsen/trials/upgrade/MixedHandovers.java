package io.baton.jepsen.trials.upgrade;

import io.baton.jepsen.trials.GuaranteeReport;
import io.baton.jepsen.trials.RetryingAdminClient;
import io.baton.jepsen.trials.TimedHandover;
import io.baton.jepsen.trials.TrialCluster;
import io.baton.jepsen.trials.TrialMember;
import io.baton.proto.v1.Event;
import java.util.ArrayList;
import java.util.List;

/**
 * Moves the lease between an old and a new agent in a cluster at the latest feature level, with
 * {@code switchover} and {@code drain} of both the old and the new CLI. Each command must wait for
 * the handover. A new agent must get a release request, and an old agent must not.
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

  private final TrialCluster stage;
  private final TrialMember oldAgent;
  private final InstalledRelease command;
  private final GuaranteeReport promises;

  private MixedHandovers(
      TrialCluster stage,
      TrialMember oldAgent,
      InstalledRelease command,
      GuaranteeReport promises) {
    this.stage = stage;
    this.oldAgent = oldAgent;
    this.command = command;
    this.promises = promises;
  }

  /**
   * Runs all handovers.
   *
   * @param oldMember the id of the only member that runs the old agent; a standby
   */
  static void run(
      TrialCluster stage,
      String oldMember,
      InstalledRelease old,
      InstalledRelease today,
      GuaranteeReport promises)
      throws InterruptedException {
    TrialMember oldAgent =
        stage.members().stream().filter(m -> m.id().equals(oldMember)).findFirst().orElseThrow();
    for (InstalledRelease command : List.of(old, today)) {
      new MixedHandovers(stage, oldAgent, command, promises).run();
    }
  }

  private void run() throws InterruptedException {
    TrialMember newAgent = stage.active();
    switchoverTo(oldAgent);
    switchoverTo(newAgent);
    drainActive(TrialCluster.GROUP + " " + newAgent.id());
    if (stage.active() != oldAgent) {
      switchoverTo(oldAgent);
    }
    drainActive("--host " + TrialCluster.hostOf(oldAgent.id()));

    List<String> silent = new ArrayList<>();
    for (String query : QUERIES) {
      if (baton(query).isBlank()) {
        silent.add(query + " printed nothing");
      }
    }
    promises.judge("the CLI of " + command.name() + " shows the cluster afterwards", silent);
  }

  private void switchoverTo(TrialMember target) throws InterruptedException {
    handOver("switchover " + TrialCluster.GROUP + " --to " + target.id(), List.of(target));
  }

  private void drainActive(String arguments) throws InterruptedException {
    handOver("drain " + arguments, stage.standbys());
    var unused = baton("undrain " + arguments);
  }

  private void handOver(String verb, List<TrialMember> successors) throws InterruptedException {
    TrialMember holder = stage.active();
    long epoch = stage.group().getLeases(0).getEpoch();
    TimedHandover handover = new TimedHandover(stage, holder, successors);
    long begunNanos = System.nanoTime();

    var unused = baton(verb);

    List<String> broken = new ArrayList<>();
    if (stage.group().getLeasesList().stream().anyMatch(lease -> lease.getEpoch() == epoch)) {
      broken.add("the command returned while " + holder.id() + " still held the lease");
    }
    broken.addAll(handover.since(begunNanos).broken());
    TrialMember successor = stage.awaitActive(successors);
    boolean requested = releaseWasRequested(epoch);
    if (requested == (holder == oldAgent)) {
      broken.add(holder.id() + (requested ? " got a release request" : " got no release request"));
    }
    promises.judge(
        "\"%s\" of %s moves the lease from %s to %s"
            .formatted(verb, command.name(), describe(holder), describe(successor)),
        broken);
  }

  private boolean releaseWasRequested(long epoch) {
    try (RetryingAdminClient commands = new RetryingAdminClient(stage.cluster().endpoints())) {
      return commands.events(epoch).stream()
          .filter(event -> event.getEpoch() == epoch)
          .map(Event::getType)
          .anyMatch(RELEASE_REQUESTED::equals);
    }
  }

  private String describe(TrialMember member) {
    return member == oldAgent ? "an old agent" : "a new agent";
  }

  private String baton(String verb) throws InterruptedException {
    String endpoints = String.join(",", stage.cluster().endpoints());
    return CliResponses.run(command.home(), endpoints, "table", verb);
  }
}
