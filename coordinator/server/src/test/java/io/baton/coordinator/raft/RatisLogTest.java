package io.baton.coordinator.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.raft.snapshot.TestNode;
import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Renewal;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tier.SOAK)
@Tag(Area.COORDINATORS)
class RatisLogTest {
  @TempDir Path root;
  private TestCluster cluster;

  @BeforeEach
  void prepare() {
    cluster = new TestCluster(root, TestCluster.tiny());
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
    assertThat(cluster.nodes.values()).allSatisfy(node -> assertThat(node.faults).isEmpty());
  }

  @Test
  void aSingleNodeBecomesLeader() throws Exception {
    cluster.bootstrap("n1");

    assertThat(cluster.apply(new GroupCommand.CreateGroup("g", GroupSpec.DEFAULT)))
        .isInstanceOf(Outcome.Applied.class);

    LogStatus status = cluster.leader().log.status();
    assertThat(status.role()).isEqualTo(LogStatus.RaftRole.LEADER);
    assertThat(status.leaderId()).isEqualTo("n1");
    assertThat(status.flushedIndex()).isGreaterThanOrEqualTo(status.appliedIndex());
    assertThat(cluster.leader().syncedNanos)
        .as("the fsync time reported by Ratis")
        .hasPositiveValue();
  }

  @Test
  void everyNodeAppliesAllRoundsInTheSameOrder() throws Exception {
    cluster.bootstrap("n1", "n2", "n3");
    TestNode leader = cluster.leader();
    List<RoundId> proposed = new ArrayList<>();
    List<Renewal> renewals = LongStream.range(0, 1_000).mapToObj(i -> new Renewal(i, i)).toList();
    for (int i = 0; i < 200; i++) {
      proposed.add(leader.proposeRound(renewals, List.of()));
    }

    await()
        .atMost(TestCluster.TIMEOUT)
        .until(
            () -> leader.callOnCore(() -> leader.replica.outcomes.keySet().containsAll(proposed)));
    cluster.awaitEqualStates();
    LogStatus status = leader.log.status();
    assertThat(status.peers())
        .extracting(LogStatus.PeerStatus::id)
        .doesNotContain(leader.config.self());
    assertThat(status.peers()).hasSize(2).allMatch(p -> p.silentMillis() >= 0);
    await()
        .atMost(TestCluster.TIMEOUT)
        .until(() ->
            leader.log.status().peers().stream()
                .allMatch(p -> p.matchIndex() >= status.committedIndex()));
  }

  /** By default, Ratis appends a second entry to notify followers that the first is committed. */
  @Test
  void aRoundIsOneEntryAndFollowersApplyItWithoutAnother() throws Exception {
    cluster.bootstrap("n1", "n2", "n3");
    cluster.createGroups("before-", 3);
    cluster.awaitEqualStates();
    long before = cluster.leader().log.status().committedIndex();

    cluster.createGroups("more-", 5);

    cluster.awaitEqualStates();
    assertThat(cluster.nodes.values())
        .allSatisfy(node -> assertThat(node.log.status().flushedIndex()).isEqualTo(before + 5));
  }

  @Test
  void aNodeThatRestartsAloneRecoversTheCommittedState() throws Exception {
    cluster.bootstrap("n1", "n2", "n3");
    cluster.createGroups("g-", 20);
    String hash = cluster.awaitEqualStates();
    for (String id : List.of("n1", "n2", "n3")) {
      cluster.stop(id);
    }

    TestNode alone = cluster.start("n2");

    await()
        .atMost(TestCluster.TIMEOUT)
        .until(
            () -> alone.isStarted() && alone.callOnCore(() -> alone.replica.hash()).equals(hash));
    assertThat(alone.log.status().leaderId()).isEmpty();
  }

  @Test
  void anotherNodeTakesOverWhenTheLeaderStops() throws Exception {
    cluster.bootstrap("n1", "n2", "n3");
    cluster.createGroups("before-", 3);
    cluster.awaitEqualStates(); // a node with an empty log cannot help to elect a leader (Ratis
    // pitfall 28)
    String stopped = cluster.leader().config.self();
    cluster.stop(stopped);

    cluster.createGroups("after-", 3);
    assertThat(cluster.leader().config.self()).isNotEqualTo(stopped);

    TestNode restarted = cluster.start(stopped);
    await().atMost(TestCluster.TIMEOUT).until(restarted::isStarted);
    cluster.awaitEqualStates();
  }

  @Test
  void aDeposedLeaderIsNotifiedAndItsProposalsFail() throws Exception {
    cluster.bootstrap("n1", "n2", "n3");
    TestNode first = cluster.leader();

    first.log.transferLeadership("test");
    await()
        .atMost(TestCluster.TIMEOUT)
        .until(() -> first.callOnCore(() -> first.replica.readyTerm == 0));
    RoundId late = first.proposeRound(List.of(), List.of());

    await()
        .atMost(TestCluster.TIMEOUT)
        .until(() -> first.callOnCore(() -> first.replica.failed.contains(late)));
    String next = cluster.leader().config.self();
    await()
        .atMost(TestCluster.TIMEOUT)
        .until(() -> first.callOnCore(() -> first.replica.leader.equals(next)));
  }

  /** Watches are current only after that, so it must not depend on a client's request. */
  @Test
  void afterAStepDownEveryNodeAppliesAnEntryOfTheNewLeader() throws Exception {
    cluster.bootstrap("n1", "n2", "n3");
    TestNode first = cluster.leader();
    long earlierTerm = first.log.status().term();

    first.log.stepDown("test");
    awaitAppliedTermAfter(earlierTerm);
    String follower = cluster.follower().config.self();
    cluster.stop(follower);
    cluster.start(follower);

    awaitAppliedTermAfter(earlierTerm);
  }

  private void awaitAppliedTermAfter(long earlierTerm) {
    await()
        .atMost(TestCluster.TIMEOUT)
        .until(() ->
            cluster.nodes.values().stream()
                .map(node -> node.log.status())
                .allMatch(each -> each.term() > earlierTerm && each.appliedTerm() == each.term()));
  }

  @Test
  void aRestartAfterSnapshotAndPurgeRecoversTheState() throws Exception {
    cluster.bootstrap("n1");
    cluster.createGroups("g-", 400);
    cluster.awaitSnapshot(cluster.leader(), 200);
    String hash = cluster.awaitEqualStates();
    cluster.stop("n1");

    cluster.start("n1");

    cluster.leader();
    assertThat(cluster.awaitEqualStates()).isEqualTo(hash);
    cluster.createGroups("more-", 1);
  }

  @Test
  void aFullClusterRestartAfterASnapshotRecoversTheState() throws Exception {
    cluster.bootstrap("n1", "n2", "n3");
    cluster.createGroups("g-", 400);
    for (TestNode node : cluster.nodes.values()) {
      cluster.awaitSnapshot(node, 200);
    }
    String hash = cluster.awaitEqualStates();
    for (String id : List.of("n1", "n2", "n3")) {
      cluster.stop(id);
    }

    cluster.startAll();

    cluster.leader();
    assertThat(cluster.awaitEqualStates()).isEqualTo(hash);
    cluster.createGroups("more-", 1);
  }

  @Test
  void aFollowerFarBehindGetsTheSnapshot() throws Exception {
    cluster.bootstrap("n1", "n2", "n3");
    String lagging = cluster.follower().config.self();
    cluster.stop(lagging);
    cluster.createGroups("g-", 500);
    cluster.awaitPurgedLogs();

    TestNode restarted = cluster.start(lagging);

    await()
        .atMost(TestCluster.TIMEOUT)
        .until(() ->
            restarted.isStarted()
                && restarted.callOnCore(() -> restarted.replica.stateReplacements > 0));
    cluster.awaitEqualStates();
    cluster.createGroups("more-", 1);
    cluster.awaitEqualStates();
  }
}
