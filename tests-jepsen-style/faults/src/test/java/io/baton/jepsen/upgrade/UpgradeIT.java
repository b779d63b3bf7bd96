package io.baton.jepsen.upgrade;

import static io.baton.jepsen.upgrade.InstalledRelease.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.BusyLoops;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.cluster.ReplicaComparator;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.jepsen.upgrade.WorkJournal.Entry;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Release;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Replaces three coordinators of 0.6.0 one by one, as the manual describes, while members of both
 * versions work and clients write. The {@link WorkJournal} decides whether a role has changed.
 *
 * <p>To explain a role change, start with the test's output. It has the time, the term and the
 * system load of each step, and after a failure the groups' history. The test bed then keeps the
 * journal, the data, and the logs of all coordinators and members.
 */
@Tag(Area.UPGRADES)
@Requires(Need.RELEASES)
@Isolated // Beside other classes, the coordinators can lack the CPU time to keep a leader.
@WithTestbed
final class UpgradeIT {
  private static final Release RELEASE = Release.V0_6_0;

  /** A backup at feature level 5, in the release's sources. Its cluster's name is "prod". */
  private static final String BACKUP =
      "coordinator/server/src/test/resources/recorded/0.5.0.backup";

  /** Frequent snapshots make each version read and install the other's. */
  private static final String[] FLAGS = {
    "--cluster=prod",
    "--advanced.snapshot-entries=200",
    "--advanced.kept-entries=100",
    "--advanced.segment-size=64KB"
  };

  private final InstalledRelease old = InstalledRelease.of(RELEASE);
  private final InstalledRelease current = InstalledRelease.current();
  private final Testbed testbed;
  private final LocalCluster cluster;
  private Workload workload;
  private List<Entry> roleChangesBefore;

  UpgradeIT(Testbed testbed) {
    this.testbed = testbed;
    cluster = testbed.prepareCluster(ClusterPlan.of(3).withHome(old.home()).withFlags(FLAGS));
  }

  /** Level 5 takes every step that level 6 takes, and the raise too. */
  @Test
  @Tag(Tier.GATE)
  void anUpgradeFromLevel5ChangesNoRole() throws Exception {
    startServices(5);
    upgrade(5);
  }

  @Test
  @Tag(Tier.SOAK)
  void anUpgradeFromLevel6ChangesNoRole() throws Exception {
    startServices(6);
    upgrade(6);
  }

  @Test
  @Tag(Tier.SOAK)
  void anUpgradeBesideBusyLoopsChangesNoRole() throws Exception {
    startServices(5);
    testbed.closeAfterwards(BusyLoops.perCore(2));
    upgrade(5);
  }

  /** The old members hold the roles, and each version has a slot. */
  private void startServices(int level) throws Exception {
    if (level < RELEASE.level()) {
      restoreOlderCluster();
    }
    cluster.startAll();
    cluster.awaitServing();
    assertThat(status().getFeatureLevel()).isEqualTo(level);
    workload = new Workload(testbed, old);
    workload.start(old);
    workload.await("the old members", journal -> Workload.allWorkedAfter(Instant.EPOCH, journal));
    workload.start(current);
    new TestGroup(testbed.operator(), "script").awaitActiveAmong(List.of("old", "new"));
    workload.await(
        "a slot to move to the new member",
        journal ->
            journal.holders().entrySet().stream()
                .anyMatch(e -> e.getKey().startsWith("slot-") && e.getValue().equals("new")));
    roleChangesBefore = workload.roleChanges();
  }

  /**
   * A new cluster of the release has the release's level, but a restored one keeps its own. The
   * restore has no network, because it probes the recording's addresses, which are not this test's.
   */
  private void restoreOlderCluster() throws InterruptedException {
    Path backup = RELEASE.sources().resolve(BACKUP);
    for (int index = 0; index < cluster.size(); index++) {
      old.in(OperatorShell.at(cluster, index))
          .with("BATON_CLUSTER", "prod")
          .run(
              "unshare --net --map-current-user baton snapshot restore '"
                  + backup
                  + "' --config baton.yaml --yes");
    }
  }

  private void upgrade(int level) throws Exception {
    try {
      WriteLedger ledger = WriteLedger.start(cluster.harnessEndpoints());
      try (ledger) {
        Await.until("the first changes", TIMEOUT, ledger::isWarm);
        replaceCoordinators(level);
      }
      assertThat(ledger.failures()).isEmpty();
      List<Event> history = testbed.admin().events(0);
      assertThat(WriteLedger.lostChanges(ledger.acknowledged(), history, testbed.admin().groups()))
          .isEmpty();
      switchOver(old, "new");
      switchOver(current, "old");
      workload.kill();
      assertThat(workload.journal().violations()).isEmpty();
      List<GetStatusResponse> states =
          ReplicaComparator.atSameIndex(cluster, List.of(0, 1, 2), TIMEOUT);
      assertThat(ReplicaComparator.areEqual(states))
          .as(ReplicaComparator.describe(states))
          .isTrue();
    } catch (AssertionError | RuntimeException failure) {
      printEvidence(failure);
      throw failure;
    }
  }

  private void replaceCoordinators(int level) throws Exception {
    assertThat(baton(current, "members service")).contains("old", "new");
    if (level < RELEASE.level()) {
      rollBackBeforeTheRaise(level);
    }

    for (int i = 0; i < cluster.size(); i++) {
      int upgraded = nextToUpgrade();
      replace(upgraded, current);
      assertThatOnlyTheLeaderMustReportMoves(upgraded);
    }
    assertThat(status().getFeatureLevel()).as("the level under a new leader").isEqualTo(6);
    assertThat(baton(old, "members service")).contains("old", "new");

    // The release knows level 6, so it can still read what a new leader has written.
    Instant allUpgraded = Instant.now();
    int rolledBack = cluster.awaitLeader(TIMEOUT);
    replace(rolledBack, old);
    assertThatOnlyTheLeaderMustReportMoves(rolledBack);

    replace(rolledBack, current);
    baton(current, "cluster raise-level");
    assertThat(status().getFeatureLevel()).as("the level after the raise").isEqualTo(7);
    assertThat(baton(old, "members service")).contains("old", "new");
    awaitUninterruptedWorkAfter(allUpgraded.plus(Workload.TTL));
  }

  /** Asks through one coordinator. A new leader rejects this switchover, so no role moves. */
  private void assertThatOnlyTheLeaderMustReportMoves(int asked) throws InterruptedException {
    long term = status().getTerm();
    boolean oldLeader = cluster.home(cluster.awaitLeader(TIMEOUT)).equals(old.home());
    String output =
        current
            .in(testbed.shell())
            .run(
                "baton switchover service --from nobody --timeout 2m -e %s || echo exit $?"
                    .formatted(cluster.apiAddress(asked)));
    if (status().getTerm() == term) {
      assertThat(output)
          .contains(oldLeader ? "the leader runs Baton 0.6.0" : "is old, not nobody", "exit 5");
    }
  }

  private void rollBackBeforeTheRaise(int level) throws Exception {
    long term = status().getTerm();
    int follower = nextToUpgrade();
    replace(follower, current);
    replace(follower, old);
    GetStatusResponse rolledBack = status();
    // On a busy machine, the new coordinator can win an election, and then raises the level.
    if (rolledBack.getTerm() == term) {
      assertThat(rolledBack.getFeatureLevel()).as("the level after a rollback").isEqualTo(level);
    }
  }

  /** Returns a coordinator that runs the release. The leader is the last. */
  private int nextToUpgrade() throws InterruptedException {
    int leader = cluster.awaitLeader(TIMEOUT);
    return IntStream.range(0, cluster.size())
        .filter(index -> index != leader && cluster.home(index).equals(old.home()))
        .findFirst()
        .orElse(leader);
  }

  private void replace(int index, InstalledRelease release) throws Exception {
    String id = cluster.id(index);
    printStep("stopping " + id);
    assertThat(cluster.terminate(index)).as("the exit code of " + id).isZero();
    cluster.install(index, release.home());
    printStep("starting " + id + " with the " + release.name() + " version");
    cluster.start(index);
    cluster.awaitServing(index, TIMEOUT);
    await(id + " to be ready").atMost(TIMEOUT).ignoreExceptions().until(() -> isReady(index));
    printStep(id + " is ready");
    awaitUninterruptedWorkAfter(Instant.now());
  }

  private boolean isReady(int index) throws IOException {
    URI uri = URI.create("http://" + cluster.httpAddress(index) + "/ready");
    HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
    try {
      connection.setReadTimeout((int) Duration.ofSeconds(10).toMillis());
      return connection.getResponseCode() == 200;
    } finally {
      connection.disconnect();
    }
  }

  private void awaitUninterruptedWorkAfter(Instant time) throws InterruptedException {
    workload.await(
        "all work to go on after " + time,
        journal ->
            Workload.allWorkedAfter(time, journal)
                || !workload.roleChanges().equals(roleChangesBefore));
    assertThat(workload.roleChanges())
        .as("role changes")
        .containsExactlyElementsOf(roleChangesBefore);
  }

  /** Moves both roles between the versions. Each takes one stop and one start. */
  private void switchOver(InstalledRelease cli, String member) throws InterruptedException {
    int changes = workload.roleChanges().size();
    baton(cli, "switchover service --to " + member);
    baton(cli, "switchover script --to " + member);
    workload.await(
        member + " to work",
        journal ->
            member.equals(journal.holders().get("role"))
                && member.equals(journal.holders().get("script")));
    assertThat(workload.roleChanges()).hasSize(changes + 4);
  }

  private String baton(InstalledRelease cli, String arguments) throws InterruptedException {
    return cli.in(testbed.shell()).run("baton " + arguments + " --timeout 2m");
  }

  private GetStatusResponse status() {
    return testbed.admin().status();
  }

  private void printStep(String step) {
    List<String> views =
        IntStream.range(0, cluster.size())
            .filter(cluster::isRunning)
            .boxed()
            .flatMap(index -> cluster.localStatus(index).stream())
            .map(view ->
                "%s: leader '%s', term %d, level %d"
                    .formatted(
                        view.getAnsweredBy(),
                        view.getLeaderId(),
                        view.getTerm(),
                        view.getFeatureLevel()))
            .toList();
    double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    System.out.printf(Locale.ROOT, "%s %s; load %.1f; %s%n", Instant.now(), step, load, views);
  }

  private void printEvidence(Throwable failure) throws InterruptedException {
    printStep("failed");
    workload.roleChanges().forEach(System.out::println);
    try {
      for (String group : List.of("service", "orders", "script")) {
        System.out.println(baton(current, "history " + group + " -o wide"));
      }
    } catch (IllegalStateException unavailable) {
      failure.addSuppressed(unavailable);
    }
  }
}
