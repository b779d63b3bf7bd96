package io.baton.jepsen.coordinators;

import static io.baton.jepsen.coordinators.Coordinators.RECOVERY_PAGE;
import static io.baton.jepsen.coordinators.Coordinators.awaitRevision;
import static io.baton.jepsen.coordinators.Coordinators.createdRevisions;
import static io.baton.jepsen.coordinators.Coordinators.killAll;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.AgentEvent;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.Manual;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.members.GroupLayout;
import io.baton.jepsen.members.MemberGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Gives n1 a disk with too little, with something wrong, or with more than the others have. */
@Timeout(900)
@Tag(Area.COORDINATORS)
@WithTestbed
final class ContradictedDiskIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final Testbed testbed;
  private LocalCluster cluster;

  ContradictedDiskIT(Testbed testbed) {
    this.testbed = testbed;
  }

  @BeforeEach
  void start() throws InterruptedException {
    cluster = testbed.startCluster(3);
  }

  @Test
  @Tag(Tier.SOAK)
  void aShortenedLogFormsNoQuorumWithALaggingCoordinator() throws Exception {
    cluster.kill9(1);
    createGroups();
    killAll(cluster);
    testbed
        .shell()
        .run(
            "log=$(find n1 -name 'log_inprogress_*'); truncate -s $(grep -abo -m1 later- $log | sed -n '1s/:.*//p') $log");

    cluster.start(0);
    cluster.start(1);
    await().atMost(TIMEOUT).until(() -> !cluster.isRunning(0) || cluster.leader().isPresent());
    cluster.start(2);
    cluster.awaitLeader(TIMEOUT);

    assertThat(createdRevisions(testbed)).hasSize(20);
    assertThat(cluster.log(0)).content().contains("had stored the log up to entry");
  }

  @Test
  @Tag(Tier.SOAK)
  void aFollowerThatIsOneRevisionAheadBlocksNoGrant() throws Exception {
    makeN1OneRevisionAhead();
    cluster.awaitLeader(TIMEOUT);

    cluster.start(0);
    await().atMost(TIMEOUT).until(() -> !cluster.isRunning(0));

    assertThat(status()).doesNotContain("older copy");
    service().awaitSettled();
  }

  @Test
  @Tag(Tier.SOAK)
  void aLeaderThatHasShownAgentsAWrongRevisionBlocksNoGrant() throws Exception {
    MemberGroup service = service();
    service.recover();
    makeN1OneRevisionAhead();
    cluster.kill9(2);
    cluster.start(0);
    Coordinators.makeLeader(testbed, "n1");
    service.awaitSettled();
    long moved = System.nanoTime();
    var _ = testbed.operator().switchover("service", service.standbys().get(0).member());
    long wrongEpoch = nextEpoch(service, moved);
    service.awaitSettled();

    cluster.start(2);
    await().atMost(TIMEOUT).until(() -> !cluster.isRunning(0));
    await()
        .atMost(TIMEOUT)
        .until(() ->
            testbed
                .shell()
                .run("cat n2.log n3.log")
                .matches("(?s).*(REVISION_SKIPPED|OLD_COPY).*"));

    assertThat(status()).doesNotContain("older copy");
    service.awaitSettled();
    assertThat(nextEpoch(service, service.kill(service.active()))).isGreaterThan(wrongEpoch);
    service.assertExclusive();
  }

  @Test
  @Tag(Tier.SOAK)
  void theOnlyCompleteCopyIsKeptAndRecoversWhatARolledBackMajorityLost() throws Exception {
    killAll(cluster);
    testbed.shell().run("mkdir copy; cp -a n2 n3 copy");
    cluster.startAll();
    cluster.awaitServing();
    createGroups();
    killAll(cluster);
    testbed.shell().run("rm -r n2 n3; mv copy/* .");
    cluster.start(1);
    cluster.start(2);
    cluster.awaitLeader(TIMEOUT);
    testbed.admin().create("other", 5_000);
    // Each read adds an entry, so the majority's log overtakes the complete one.
    IntStream.range(0, 100).forEach(i -> createdRevisions(testbed));

    cluster.start(0);
    await().atMost(TIMEOUT).until(() -> !cluster.isRunning(0));

    assertThat(cluster.log(0))
        .content()
        .contains("only complete copy")
        .doesNotContain("coordinator rejoin");
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(status())
                .contains("older copy", "keep its data directory")
                .doesNotContain("rejoin"));
    killAll(cluster);
    assertThat(
            OperatorShell.at(cluster, 0)
                .run(Manual.commands(RECOVERY_PAGE, "Recovering from the last disk")))
        .doesNotContain("prefer another");
    Coordinators.restore(cluster, "recovered.backup", 1, 2);
    cluster.startAll();
    cluster.awaitServing();
    assertThat(createdRevisions(testbed)).containsKeys("later-0", "later-19");
  }

  private void createGroups() {
    IntStream.range(0, 20).forEach(i -> testbed.admin().create("later-" + i, 5_000));
    awaitRevision(cluster, 0, testbed.operator().status().getRevision());
  }

  /** Turns a rejected command in n1's log into one that succeeds, and leaves n1 stopped. */
  private void makeN1OneRevisionAhead() throws IOException {
    testbed.admin().create("sound", 5_000);
    assertThatThrownBy(() -> testbed.shell().run("baton pause ghost --timeout 1m"))
        .hasMessageContaining("ghost");
    createGroups();
    cluster.kill9(0);
    DivergedCoordinatorIT.rewriteLog(cluster.dataDirectory(0), "ghost", "sound");
  }

  private static long nextEpoch(MemberGroup service, long sinceNanos) throws InterruptedException {
    return MemberGroup.awaitEvent(service.members(), AgentEvent.Kind.ACTIVATING, sinceNanos)
        .epoch();
  }

  private MemberGroup service() {
    return new MemberGroup(testbed, "service", GroupLayout.ACTIVE_PASSIVE, Duration.ofSeconds(30));
  }

  private String status() throws InterruptedException {
    return testbed.shell().run("baton status --timeout 1m || true").replaceAll("\\s+", " ");
  }
}
