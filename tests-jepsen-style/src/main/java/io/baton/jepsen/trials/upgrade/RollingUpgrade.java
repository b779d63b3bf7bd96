package io.baton.jepsen.trials.upgrade;

import io.baton.jepsen.cluster.Await;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.ReplicaComparator;
import io.baton.jepsen.cluster.SchedulingDelayProbe;
import io.baton.jepsen.trials.ClusterSetup;
import io.baton.jepsen.trials.GuaranteeReport;
import io.baton.jepsen.trials.RetryingAdminClient;
import io.baton.jepsen.trials.TimedHandover;
import io.baton.jepsen.trials.TrialCluster;
import io.baton.jepsen.trials.TrialEvaluation;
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
  private static final ClusterSetup SETTING =
      new ClusterSetup(Optional.of(Duration.ofSeconds(5)), GroupSpec.getDefaultInstance(), 3, true);

  /**
   * A tenth of the TTL, while a switchover takes about a hundredth. The bound is only checked if
   * the machine is quiet.
   */
  private static final double LONGEST_HANDOVER_MILLIS = 500;

  /**
   * Forces frequent snapshots, so that each release has to read and install the other's snapshots.
   */
  private static final String[] OFTEN_SNAPSHOTS = {
    "--advanced.snapshot-entries=200", "--advanced.kept-entries=100", "--advanced.segment-size=64KB"
  };

  /** The causes that show that a lease ended by a timeout instead of a graceful handover. */
  private static final Set<Cause> BY_TIME =
      Set.of(Cause.CAUSE_SESSION_EXPIRED, Cause.CAUSE_FORCED, Cause.CAUSE_DISCONNECTED);

  private static final Pattern LINKAGE =
      Pattern.compile(
          ".*\\b(NoSuchMethod|NoSuchField|NoClassDefFound|AbstractMethod|IllegalAccess|Verify"
              + "|IncompatibleClassChange)Error\\b.*");

  private final InstalledRelease old;
  private final InstalledRelease today;
  private final GuaranteeReport promises;
  private final TrialCluster stage;
  private final SchedulingDelayProbe canary;

  private RollingUpgrade(
      InstalledRelease old,
      InstalledRelease today,
      GuaranteeReport promises,
      TrialCluster stage,
      SchedulingDelayProbe canary) {
    this.old = old;
    this.today = today;
    this.promises = promises;
    this.stage = stage;
    this.canary = canary;
  }

  /** Runs the upgrade, which takes several minutes. */
  static void run(InstalledRelease old, InstalledRelease today, GuaranteeReport promises)
      throws InterruptedException {
    int broken = promises.broken();
    ClusterPlan plan = ClusterPlan.of(3).withHome(old.home()).withFlags(OFTEN_SNAPSHOTS);
    try (SchedulingDelayProbe canary = SchedulingDelayProbe.start();
        TrialCluster stage = TrialCluster.open(SETTING, plan, old.memberClasses())) {
      try {
        new RollingUpgrade(old, today, promises, stage, canary).run();
      } catch (RuntimeException inVain) {
        promises.judge("the upgrade completes", List.of(String.valueOf(inVain)));
      }
      if (promises.broken() > broken) {
        stage.keepFiles();
        promises.say("logs are in " + stage.cluster().directory());
      }
    }
  }

  private void run() throws InterruptedException {
    List<String> members = stage.members().stream().map(TrialMember::id).toList();
    WriteLedger ledger = WriteLedger.start(stage.cluster().endpoints());
    try (ledger) {
      // The first handover is timed, and must not compete with the start of these clients.
      Await.until("the ledger's clients to warm up", TrialCluster.PATIENCE, ledger::isWarm);
      // Agents and coordinators may be upgraded in any order, so one agent goes first.
      String first = stage.active().id();
      replaceMember(first, today);
      replaceCoordinators(List.of(0, 1, 2), today);
      replaceCoordinators(List.of(0, 1), old);
      replaceCoordinators(List.of(0, 1), today);
      for (String member : members) {
        if (!member.equals(first)) {
          replaceMember(member, today);
        }
      }
    }
    judgeWhatIsLeft(ledger);
    judgeStates();
    String downgraded = stage.standbys().get(0).id();
    promises.say(downgraded + " is downgraded to the agent of " + old.name());
    replaceMember(downgraded, old);
    LevelRaiseStep.run(stage, old, today, promises);
    MixedHandovers.run(stage, downgraded, old, today, promises);
  }

  // ------------------------------------------------------------------ coordinators

  private void replaceCoordinators(List<Integer> nodes, InstalledRelease release)
      throws InterruptedException {
    UnaffectedMembers members = new UnaffectedMembers(stage.members());
    for (int node : nodes) {
      replace(node, release);
    }
    promises.judge(
        "%s were restarted with %s one at a time, and no role changed"
            .formatted(names(nodes), release.name()),
        members.disturbed());
  }

  private String names(List<Integer> nodes) {
    return nodes.stream().map(stage.cluster()::id).collect(Collectors.joining(", "));
  }

  /**
   * Restarts a coordinator with the given release, and blocks until it has caught up with the
   * cluster.
   */
  private void replace(int node, InstalledRelease release) throws InterruptedException {
    LocalCluster cluster = stage.cluster();
    var unused = cluster.terminate(node);
    cluster.install(node, release.home());
    cluster.start(node);
    cluster.awaitServing(node, TrialCluster.PATIENCE);
    long applied = stage.status().getAppliedIndex();
    Await.until(
        cluster.id(node) + " to catch up",
        TrialCluster.PATIENCE,
        () -> cluster.localStatus(node).filter(s -> s.getAppliedIndex() >= applied).isPresent());
  }

  // ------------------------------------------------------------------ members

  private void replaceMember(String id, InstalledRelease release) throws InterruptedException {
    TrialMember leaving =
        stage.members().stream().filter(m -> m.id().equals(id)).findFirst().orElseThrow();
    List<TrialMember> others = stage.members().stream().filter(m -> m != leaving).toList();
    UnaffectedMembers told = new UnaffectedMembers(others);
    boolean active = leaving.process().active().isPresent();
    List<String> broken = new ArrayList<>();
    String how = "a standby, was replaced, and no role changed";
    stage.installMembers(release.memberClasses());
    if (active) {
      canary.begin();
      TrialResult handover = new TimedHandover(stage, leaving, others).by(() -> close(leaving));
      broken.addAll(handover.broken());
      boolean quiet = canary.worstMillis() < TrialEvaluation.QUIET_MILLIS;
      if (quiet && handover.millis() > LONGEST_HANDOVER_MILLIS) {
        broken.add("the handover took longer than a switchover should");
      }
      how =
          String.format(
              Locale.ROOT,
              "the active member, was replaced with one handover after %.0f ms, %s",
              handover.millis(),
              handover.note());
    } else {
      close(leaving);
    }
    awaitEnd(leaving);
    stage.settle();
    if (told.disturbed().size() != (active ? 1 : 0)) {
      broken.addAll(told.disturbed());
    }
    promises.judge(id + ", " + how, broken);
  }

  private static void close(TrialMember member) {
    member.process().send("close");
  }

  private static void awaitEnd(TrialMember member) throws InterruptedException {
    Await.until(
        member.id() + " to exit", TrialCluster.PATIENCE, () -> !member.process().isRunning());
  }

  // ------------------------------------------------------------------ final checks

  private void judgeWhatIsLeft(WriteLedger ledger) {
    Map<String, List<Long>> acknowledged = ledger.acknowledged();
    List<String> lost = new ArrayList<>(ledger.refused());
    List<Event> history;
    try (RetryingAdminClient commands = new RetryingAdminClient(stage.cluster().endpoints())) {
      history = commands.events(0);
      lost.addAll(WriteLedger.lost(acknowledged, history, commands.groups()));
    }
    promises.judge(
        "%d acknowledged changes are in the history, and the last ones are in the current state"
            .formatted(acknowledged.values().stream().mapToInt(List::size).sum()),
        lost);
    promises.judge(
        "no lease ended by a timeout",
        history.stream()
            .filter(e -> e.getGroup().equals(TrialCluster.GROUP) && BY_TIME.contains(e.getCause()))
            .map(e -> "revision " + e.getRevision() + ": " + e.getText())
            .toList());
    List<String> broken = new ArrayList<>(stage.broken());
    stage.members().forEach(member -> broken.addAll(linkageErrors(member)));
    promises.judge(
        "a program compiled for the agent of %s runs with that of %s"
            .formatted(old.name(), today.name()),
        broken);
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
  private void judgeStates() throws InterruptedException {
    replace(0, old);
    // Stop the members, because the log keeps growing while there are sessions.
    for (TrialMember member : stage.members()) {
      close(member);
      awaitEnd(member);
    }
    List<GetStatusResponse> states =
        ReplicaComparator.atOneEntry(stage.cluster(), List.of(0, 1, 2), TrialCluster.PATIENCE);
    promises.judge(
        "coordinators of both releases have the same state after the same entries",
        ReplicaComparator.areEqual(states) ? List.of() : List.of(ReplicaComparator.words(states)));
    replace(0, today);
    stage.settle();
  }
}
