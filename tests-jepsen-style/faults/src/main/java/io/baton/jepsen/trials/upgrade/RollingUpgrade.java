package io.baton.jepsen.trials.upgrade;

import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.jepsen.cluster.AdminClient;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.ReplicaComparator;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.trials.ClusterSetup;
import io.baton.jepsen.trials.GuaranteeReport;
import io.baton.jepsen.trials.TimedHandover;
import io.baton.jepsen.trials.TrialCluster;
import io.baton.jepsen.trials.TrialMember;
import io.baton.jepsen.trials.TrialResult;
import io.baton.jepsen.trials.UnaffectedMembers;
import io.baton.jepsen.trials.load.WriteLedger;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.GroupSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Upgrades three coordinators and three members from an old release under load, one process at a
 * time. In between, two coordinators are downgraded, and must run on the data that the new release
 * wrote.
 */
final class RollingUpgrade {
  private static final ClusterSetup SETUP =
      new ClusterSetup(Optional.of(Duration.ofSeconds(5)), GroupSpec.getDefaultInstance(), 3, true);

  /**
   * Forces frequent snapshots, so that each release has to read and install the other's snapshots.
   */
  private static final String[] FREQUENT_SNAPSHOTS = {
    "--advanced.snapshot-entries=200", "--advanced.kept-entries=100", "--advanced.segment-size=64KB"
  };

  /** The causes that show that a lease ended by a timeout instead of a graceful handover. */
  private static final Set<Cause> TIMEOUT_CAUSES =
      Set.of(Cause.CAUSE_SESSION_EXPIRED, Cause.CAUSE_FORCED, Cause.CAUSE_DISCONNECTED);

  private static final Pattern LINKAGE =
      Pattern.compile(
          ".*\\b(NoSuchMethod|NoSuchField|NoClassDefFound|AbstractMethod|IllegalAccess|Verify"
              + "|IncompatibleClassChange)Error\\b.*");

  private final InstalledRelease old;
  private final InstalledRelease current;
  private final GuaranteeReport report;
  private final TrialCluster trialCluster;

  private RollingUpgrade(
      InstalledRelease old,
      InstalledRelease current,
      GuaranteeReport report,
      TrialCluster trialCluster) {
    this.old = old;
    this.current = current;
    this.report = report;
    this.trialCluster = trialCluster;
  }

  /** Runs the upgrade, which takes several minutes. */
  static void run(InstalledRelease old, InstalledRelease current, GuaranteeReport report)
      throws InterruptedException {
    int violations = report.failedCount();
    ClusterPlan plan = ClusterPlan.of(3).withHome(old.home()).withFlags(FREQUENT_SNAPSHOTS);
    try (TrialCluster trialCluster = TrialCluster.open(SETUP, plan, old.memberClasses())) {
      try {
        new RollingUpgrade(old, current, report, trialCluster).run();
      } catch (RuntimeException failure) {
        report.check("the upgrade completes", List.of(String.valueOf(failure)));
      }
      if (report.failedCount() > violations) {
        trialCluster.keepFiles();
        report.printDetail("logs are in " + trialCluster.cluster().directory());
      }
    }
  }

  private void run() throws InterruptedException {
    List<String> members = trialCluster.members().stream().map(TrialMember::id).toList();
    WriteLedger ledger = WriteLedger.start(trialCluster.cluster().endpoints());
    try (ledger) {
      // The first handover is timed, and must not compete with the start of these clients.
      Await.until("the ledger's clients to warm up", TrialCluster.TIMEOUT, ledger::isWarm);
      // Agents and coordinators may be upgraded in any order, so one agent goes first.
      String first = trialCluster.active().id();
      replaceMember(first, current);
      replaceCoordinators(List.of(0, 1, 2), current);
      replaceCoordinators(List.of(0, 1), old);
      replaceCoordinators(List.of(0, 1), current);
      for (String member : members) {
        if (!member.equals(first)) {
          replaceMember(member, current);
        }
      }
    }
    checkAfterUpgrade(ledger);
    compareStates();
    String downgraded = trialCluster.standbys().get(0).id();
    report.printDetail(downgraded + " is downgraded to the agent of " + old.name());
    replaceMember(downgraded, old);
    ReplicationUpgradeSteps replication = new ReplicationUpgradeSteps(trialCluster, report);
    try (JobUpgradeSteps job = new JobUpgradeSteps(trialCluster, report)) {
      if (old.level() < FeatureLevel.THIRD) {
        job.checkRefused();
        replication.checkRefused();
      } else {
        job.checkRuns("before the raise");
      }
      LevelRaiseStep.run(trialCluster, old, current, report);
      job.checkRuns("after the raise");
      MixedHandovers.run(trialCluster, downgraded, old, current, report);
      job.checkRecordSurvivesRestart();
    }
    // This comes last, because it leaves a group without an active member.
    replication.checkAccepted();
    replication.checkOldAgentIsNotPromoted(old, current);
  }

  // ------------------------------------------------------------------ coordinators

  private void replaceCoordinators(List<Integer> nodes, InstalledRelease release)
      throws InterruptedException {
    UnaffectedMembers members = new UnaffectedMembers(trialCluster.members());
    for (int node : nodes) {
      replace(node, release);
    }
    report.check(
        "%s were restarted with %s one at a time, and no role changed"
            .formatted(names(nodes), release.name()),
        members.roleChanges());
  }

  private String names(List<Integer> nodes) {
    return nodes.stream().map(trialCluster.cluster()::id).collect(Collectors.joining(", "));
  }

  /**
   * Restarts a coordinator with the given release, and blocks until it has caught up with the
   * cluster.
   */
  private void replace(int node, InstalledRelease release) throws InterruptedException {
    LocalCluster cluster = trialCluster.cluster();
    var unused = cluster.terminate(node);
    cluster.install(node, release.home());
    cluster.start(node);
    cluster.awaitServing(node, TrialCluster.TIMEOUT);
    long applied = trialCluster.status().getAppliedIndex();
    Await.until(
        cluster.id(node) + " to catch up",
        TrialCluster.TIMEOUT,
        () -> cluster.localStatus(node).filter(s -> s.getAppliedIndex() >= applied).isPresent());
  }

  // ------------------------------------------------------------------ members

  private void replaceMember(String id, InstalledRelease release) throws InterruptedException {
    TrialMember leaving =
        trialCluster.members().stream().filter(m -> m.id().equals(id)).findFirst().orElseThrow();
    List<TrialMember> others = trialCluster.members().stream().filter(m -> m != leaving).toList();
    UnaffectedMembers unaffected = new UnaffectedMembers(others);
    boolean active = leaving.process().active().isPresent();
    List<String> violations = new ArrayList<>();
    String description = "a standby, was replaced, and no role changed";
    trialCluster.installMembers(release.memberClasses());
    if (active) {
      TrialResult handover =
          new TimedHandover(trialCluster, leaving, others).measure(() -> close(leaving));
      violations.addAll(handover.violations());
      // The time is only reported. checkAfterUpgrade detects a lease that ended by a timeout.
      description =
          String.format(
              Locale.ROOT,
              "the active member, was replaced with one handover after %.0f ms, %s",
              handover.millis(),
              handover.note());
    } else {
      close(leaving);
    }
    awaitExit(leaving);
    trialCluster.restartAndAwaitRecovery();
    if (unaffected.roleChanges().size() != (active ? 1 : 0)) {
      violations.addAll(unaffected.roleChanges());
    }
    report.check(id + ", " + description, violations);
  }

  private static void close(TrialMember member) {
    member.process().send("close");
  }

  private static void awaitExit(TrialMember member) throws InterruptedException {
    Await.until(
        member.id() + " to exit", TrialCluster.TIMEOUT, () -> !member.process().isRunning());
  }

  // ------------------------------------------------------------------ final checks

  private void checkAfterUpgrade(WriteLedger ledger) {
    Map<String, List<Long>> acknowledged = ledger.acknowledged();
    List<String> lost = new ArrayList<>(ledger.failures());
    List<Event> history;
    try (AdminClient adminClient = new AdminClient(trialCluster.cluster().endpoints())) {
      history = adminClient.events(0);
      lost.addAll(WriteLedger.lostChanges(acknowledged, history, adminClient.groups()));
    }
    report.check(
        "%d acknowledged changes are in the history, and the last ones are in the current state"
            .formatted(acknowledged.values().stream().mapToInt(List::size).sum()),
        lost);
    report.check(
        "no lease ended by a timeout",
        history.stream()
            .filter(
                e ->
                    e.getGroup().equals(TrialCluster.GROUP)
                        && TIMEOUT_CAUSES.contains(e.getCause()))
            .map(e -> "revision " + e.getRevision() + ": " + e.getText())
            .toList());
    List<String> violations = new ArrayList<>(trialCluster.violations());
    trialCluster.members().forEach(member -> violations.addAll(linkageErrors(member)));
    report.check(
        "a program compiled for the agent of %s runs with that of %s"
            .formatted(old.name(), current.name()),
        violations);
  }

  private static List<String> linkageErrors(TrialMember member) {
    try {
      return Files.readAllLines(member.process().log()).stream()
          .filter(LINKAGE.asMatchPredicate())
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Checks that old and new coordinators compute the same state from the same log. */
  private void compareStates() throws InterruptedException {
    replace(0, old);
    // Stop the members, because the log keeps growing while there are sessions.
    for (TrialMember member : trialCluster.members()) {
      close(member);
      awaitExit(member);
    }
    List<GetStatusResponse> states =
        ReplicaComparator.atSameIndex(
            trialCluster.cluster(), List.of(0, 1, 2), TrialCluster.TIMEOUT);
    report.check(
        "coordinators of both releases have the same state after the same entries",
        ReplicaComparator.areEqual(states)
            ? List.of()
            : List.of(ReplicaComparator.describe(states)));
    replace(0, current);
    trialCluster.restartAndAwaitRecovery();
  }
}
