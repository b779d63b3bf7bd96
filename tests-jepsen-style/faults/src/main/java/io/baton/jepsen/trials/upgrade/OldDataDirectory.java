package io.baton.jepsen.trials.upgrade;

import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.jepsen.cluster.AgentArguments;
import io.baton.jepsen.cluster.AgentEvent.Kind;
import io.baton.jepsen.cluster.AgentProcess;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.FencedRegister;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.trials.GuaranteeReport;
import io.baton.jepsen.trials.TrialCluster;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Lease;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Tests the compatibility of the data directory. An old coordinator writes groups, members, drains,
 * pauses and history. A new coordinator then opens the directory, and finally the old one again.
 * The CLI must return the same results each time.
 */
final class OldDataDirectory {
  private static final String GROUPS =
      """
      group: orders
      ttl: 60s
      promote-deadline: 20s
      min-active: 0
      lock-delay: 100ms
      flap-budget: 5
      zones: [berlin, paris]
      members:
        orders-1: {priority: 3}
        orders-2: {priority: 2}
      checks:
        space: {disk: /, min-free: 1MB, interval: 10s}
      ---
      group: reports
      mode: sharded
      slots: 8
      ttl: 60s
      members:
        reports-1: {weight: 3}
      ---
      group: manual
      mode: n-active
      slots: 2
      failover: manual
      on-coordinator-loss: hold-if-fenced
      """;

  private static final int SLOTS = 9;

  /** The subcommands that change the state, in the order in which they run. */
  private static final List<String> CHANGES =
      List.of(
          "switchover orders --to orders-2 --reason exercise",
          "drain orders orders-1 --reason repair",
          "group create passing",
          "group delete passing --yes",
          "pause reports --reason inventory",
          "pause --cluster --for 12h");

  private static final List<String> QUERIES =
      List.of(
          "status",
          "groups",
          "group describe orders",
          "members",
          "leases",
          "history --limit 10000",
          "explain orders",
          "coordinator list");

  private final InstalledRelease old;
  private final LocalCluster cluster;
  private final FencedRegister register;

  private OldDataDirectory(InstalledRelease old, LocalCluster cluster, FencedRegister register) {
    this.old = old;
    this.cluster = cluster;
    this.register = register;
  }

  /** Runs the test, which takes about a minute. */
  static void run(InstalledRelease old, InstalledRelease current, GuaranteeReport report)
      throws InterruptedException {
    int failedBefore = report.failedCount();
    List<AgentProcess> members = new ArrayList<>();
    try (LocalCluster cluster = LocalCluster.started(ClusterPlan.of(1).withHome(old.home()));
        FencedRegister register = FencedRegister.open()) {
      try {
        new OldDataDirectory(old, cluster, register).run(current, members, report);
      } catch (RuntimeException failure) {
        report.check(
            "the data of " + old.name() + " can be compared", List.of(String.valueOf(failure)));
      } finally {
        members.forEach(AgentProcess::close);
      }
      if (report.failedCount() > failedBefore) {
        cluster.keepFiles();
        report.printDetail("logs are in " + cluster.directory());
      }
    }
  }

  private void run(InstalledRelease current, List<AgentProcess> members, GuaranteeReport report)
      throws InterruptedException {
    fill(members);
    CliResponses before = query(old);
    restart(current);
    report.check(
        "%s opens the data of %s without loss: the old CLI returns the same results as before"
            .formatted(current.name(), old.name()),
        before.missingIn(query(old)));
    report.check(
        "the CLI of " + current.name() + " returns the same results",
        before.missingIn(query(current)));
    restart(old);
    report.check(
        "%s opens the data again after %s has opened it".formatted(old.name(), current.name()),
        before.missingIn(query(old)));
  }

  private void restart(InstalledRelease release) throws InterruptedException {
    var unused = cluster.terminate(0);
    cluster.install(0, release.home());
    cluster.start(0);
    cluster.awaitServing();
  }

  private CliResponses query(InstalledRelease release) throws InterruptedException {
    return CliResponses.of(release.home(), cluster.apiAddress(0), QUERIES);
  }

  private void runOldCli(String subcommand) throws InterruptedException {
    var unused = CliResponses.run(old.home(), cluster.apiAddress(0), subcommand);
  }

  // ------------------------------------------------------------------ test data

  private void fill(List<AgentProcess> members) throws InterruptedException {
    Path groups = cluster.directory().resolve("groups.yaml");
    try {
      Files.writeString(groups, GROUPS);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    runOldCli("apply -f " + groups);
    List<String> endpoints = cluster.endpoints();
    String address = register.address();
    for (AgentArguments each :
        List.of(
            AgentArguments.withoutPeriodicWrites(
                endpoints, "orders", "orders-1", address, Integer.MAX_VALUE),
            AgentArguments.withoutPeriodicWrites(
                endpoints, "orders", "orders-2", address, Integer.MAX_VALUE),
            AgentArguments.shards(endpoints, "reports", "reports-1", address, 2))) {
      AgentProcess member =
          AgentProcess.start(
              AgentProcess.Plan.onLoopback(each, cluster.directory())
                  .withClassPath(old.memberClasses()));
      members.add(member);
      var unused = member.await(Kind.READY, TrialCluster.TIMEOUT, 0);
    }
    awaitLeases();
    runOldCli(
        "drain --host cellar" + (old.level() < FeatureLevel.THIRD ? "" : " --skip-host-check"));
    for (String subcommand : CHANGES) {
      runOldCli(subcommand);
    }
    awaitLeases();
  }

  /**
   * Blocks until the holder of each slot has started. After that, the state does not change by
   * itself.
   */
  private void awaitLeases() throws InterruptedException {
    Await.until(
        "each slot to have a holder", TrialCluster.TIMEOUT, () -> countStartedLeases() == SLOTS);
  }

  private long countStartedLeases() {
    return cluster.localStatus(0).stream()
        .flatMap(status -> status.getGroupsList().stream())
        .map(Group::getLeasesList)
        .flatMap(List::stream)
        .filter(Lease::getStarted)
        .count();
  }
}
