package io.baton.coordinator.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.raft.snapshot.TestNode;
import io.baton.coordinator.service.VoterChanges.MembershipException;
import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tier.SOAK)
@Tag(Area.COORDINATORS)
class MembershipTest {
  @TempDir Path root;
  private TestCluster cluster;

  @BeforeEach
  void prepare() {
    cluster = new TestCluster(root, TestCluster.tiny());
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
  }

  @Test
  void anAddedCoordinatorCatchesUpFromASnapshotAndVotes() throws Exception {
    cluster.bootstrapAndRegister("n1", "n2", "n3");
    cluster.createGroups("g-", 400);
    cluster.awaitPurgedLogs();
    TestNode joiner = startJoiner("n4");

    add("n4", joiner.config);

    await().atMost(TestCluster.TIMEOUT).until(joiner::isStarted);
    cluster.awaitEqualStates();
    assertThat(joiner.callOnCore(() -> joiner.replica.stateReplacements)).isPositive();
    assertThat(peersOf(cluster.leader())).hasSize(3);
    // With one founder stopped, a majority of three out of four needs the new coordinator.
    cluster.stop("n1".equals(cluster.leader().config.self()) ? "n2" : "n1");
    cluster.createGroups("more-", 1);
    cluster.awaitEqualStates();
  }

  @Test
  void aRemovedCoordinatorHaltsAndTheOthersContinue() throws Exception {
    cluster.bootstrapAndRegister("n1", "n2", "n3");
    TestNode removed = cluster.follower();
    String id = removed.config.self();

    assertThatThrownBy(() -> remove(id, false))
        .hasCauseInstanceOf(MembershipException.class)
        .hasMessageContaining("cannot tolerate any failure");
    remove(id, true);

    assertThat(peersOf(cluster.leader())).hasSize(1);
    TestNode leader = cluster.leader();
    assertThat(leader.callOnCore(() -> leader.replica.state.coordinators().values()))
        .filteredOn(CoordinatorInfo::retired)
        .extracting(CoordinatorInfo::id)
        .containsExactly(id);
    String reason =
        "coordinator "
            + id
            + " was removed from the cluster, and its id cannot be reused; add it again with a new id";
    assertThat(firstFault(removed)).isEqualTo(reason);
    cluster.stop(id);
    cluster.createGroups("more-", 1);
    assertThat(firstFault(cluster.start(id))).isEqualTo(reason);
  }

  @Test
  void theLeaderTransfersLeadershipBeforeItIsRemoved() throws Exception {
    cluster.bootstrapAndRegister("n1", "n2", "n3");
    TestNode first = cluster.leader();

    assertThatThrownBy(() -> remove(first.config.self(), true))
        .hasMessageContaining("retry in a moment");

    await().atMost(TestCluster.TIMEOUT).until(() -> cluster.leader() != first);
  }

  @Test
  void aWipedCoordinatorCanBeReplacedByOneWithANewId() throws Exception {
    cluster.bootstrapAndRegister("n1", "n2", "n3");
    String lost = cluster.follower().config.self();
    cluster.stop(lost);
    cluster.wipe(lost);

    TestNode wiped = cluster.start(lost);

    assertThat(wiped.isStarted()).isFalse();
    assertThat(Files.exists(cluster.directory(lost).resolve("raft"))).isFalse();
    cluster.stop(lost);
    remove(lost, true);
    TestNode replacement = startJoiner("n4");
    add("n4", replacement.config);
    await().atMost(TestCluster.TIMEOUT).until(replacement::isStarted);
    cluster.awaitEqualStates();
  }

  @Test
  void aWipedCoordinatorCannotBeAddedUnderItsOldId() throws Exception {
    cluster.bootstrapAndRegister("n1", "n2", "n3");
    TestNode leader = cluster.leader();
    RaftConfig config = cluster.follower().config;
    String lost = config.self();
    cluster.stop(lost);
    cluster.wipe(lost);
    TestNode wiped = cluster.start(lost);

    assertThatThrownBy(() -> add(leader, lost, config))
        .hasMessageContaining("another data directory");
    assertThat(wiped.isStarted()).isFalse();
  }

  @Test
  void aCoordinatorThatBootstrappedItsOwnClusterIsNotAdded() throws Exception {
    cluster.bootstrapAndRegister("n1", "n2", "n3");
    TestNode leader = cluster.leader();
    RaftConfig.Addresses alone = TestCluster.newPeer("n4");
    cluster.orderBootstrap("n4");
    TestNode founder = cluster.start(cluster.config("n4", List.of(alone)));
    await().atMost(TestCluster.TIMEOUT).until(founder::isReadyLeader);

    assertThatThrownBy(() -> add(leader, "n4", founder.config))
        .hasMessageContaining(
            "belongs to another cluster; move the contents of its data directory elsewhere first");
    assertThatThrownBy(() ->
            founder
                .peers
                .at("n4", alone.apiAddress())
                .admit(
                    "n4",
                    founder.directory.marker().directory(),
                    0,
                    leader.directory.marker().group()))
        .hasMessageContaining("belongs to another cluster");

    assertThat(leader.callOnCore(() -> leader.replica.state.coordinators()))
        .doesNotContainKey("n4");
    assertThat(leader.log.voters()).hasSize(3);
  }

  /**
   * Ratis does not verify which server responds at an address, so one disk would count as two
   * voters.
   */
  @Test
  void aCoordinatorIsNotAddedWithTheAddressOfAnother() throws Exception {
    cluster.bootstrapAndRegister("n1", "n2", "n3");
    TestNode leader = cluster.leader();
    TestNode joiner = startJoiner("n4");
    CoordinatorInfo advertised = TestCluster.coordinator(joiner.config.ownAddresses());
    CoordinatorInfo withWrongAddress =
        new CoordinatorInfo(
            "n4",
            "",
            advertised.apiAddress(),
            cluster.follower().config.ownAddresses().raftAddress(),
            "",
            false);

    assertThatThrownBy(() ->
            leader
                .voterChanges
                .add(withWrongAddress, 1, false, Actor.SYSTEM)
                .get(90, TimeUnit.SECONDS))
        .hasMessageContaining("the coordinator advertises " + advertised.raftAddress());

    assertThat(leader.log.voters()).hasSize(3);
    assertThat(leader.callOnCore(() -> leader.replica.state.coordinators()))
        .doesNotContainKey("n4");
  }

  @Test
  void aPlaintextCoordinatorIsNotAddedWhileAccessControlIsEnabled() throws Exception {
    cluster.bootstrapAndRegister("n1");
    TestNode leader = cluster.leader();
    CoordinatorInfo plaintext = TestCluster.coordinator(startJoiner("n2").config.ownAddresses());

    assertThatThrownBy(() ->
            leader.voterChanges.add(plaintext, 1, true, Actor.SYSTEM).get(90, TimeUnit.SECONDS))
        .hasMessageContaining("start it with tls.mode set to require");

    assertThat(leader.log.voters()).hasSize(1);
  }

  @Test
  void addingAnExistingCoordinatorChangesNothing() throws Exception {
    cluster.bootstrapAndRegister("n1", "n2", "n3");
    TestNode founder = cluster.follower();

    add(founder.config.self(), founder.config);

    assertThat(cluster.leader().log.voters()).hasSize(3);
  }

  /**
   * A wiped coordinator that lists no peers cannot detect the loss. Even if it is ordered to
   * bootstrap, it must not vote in the old cluster's elections.
   */
  @Test
  void aWipedCoordinatorThatListsOnlyItselfHasNoVoteInTheOldCluster() throws Exception {
    cluster.bootstrapAndRegister("n1", "n2", "n3");
    RaftConfig.Addresses lost = cluster.follower().config.ownAddresses();
    String group = cluster.leader().directory.marker().group();
    cluster.stop(lost.id());
    cluster.wipe(lost.id());
    cluster.orderBootstrap(lost.id());

    TestNode wiped = cluster.start(cluster.config(lost.id(), List.of(lost)));

    await().atMost(TestCluster.TIMEOUT).until(wiped::isReadyLeader);
    assertThat(wiped.directory.marker().group()).isNotEqualTo(group);
    assertThat(wiped.log.voters()).hasSize(1);
    assertThat(cluster.directory(lost.id()).resolve("raft").resolve(group)).doesNotExist();
  }

  @Test
  void bootstrapWaitsForAllListedCoordinators() throws Exception {
    List<RaftConfig.Addresses> listed = new ArrayList<>();
    for (String id : List.of("n1", "n2", "n3")) {
      listed.add(TestCluster.newPeer(id));
    }
    cluster.orderBootstrap("n1");
    TestNode alone = cluster.start(cluster.config("n1", listed));
    TestNode second = cluster.start(cluster.config("n2", listed));

    // Two of three are a majority, but not enough to bootstrap: n3 might hold the data of an
    // existing cluster.
    await()
        .during(2, TimeUnit.SECONDS)
        .atMost(TestCluster.TIMEOUT)
        .until(() -> !alone.isStarted() && !second.isStarted());

    assertThat(alone.log.status().role()).isEqualTo(LogStatus.RaftRole.UNKNOWN);
    cluster.start(cluster.config("n3", listed));
    cluster.leader();
  }

  /** Returns the message with which the coordinator's process would have exited. */
  private static String firstFault(TestNode node) {
    await().atMost(TestCluster.TIMEOUT).until(() -> !node.faults.isEmpty());
    return node.faults.get(0);
  }

  private TestNode startJoiner(String id) throws Exception {
    List<RaftConfig.Addresses> listed = new ArrayList<>(cluster.listed());
    listed.add(TestCluster.newPeer(id));
    return cluster.start(cluster.config(id, listed));
  }

  private void add(String id, RaftConfig config) throws Exception {
    add(cluster.leader(), id, config);
  }

  private static void add(TestNode leader, String id, RaftConfig config) throws Exception {
    CoordinatorInfo requested =
        config.coordinators().stream()
            .filter(p -> p.id().equals(id))
            .map(TestCluster::coordinator)
            .findFirst()
            .orElseThrow();
    leader
        .voterChanges
        .add(requested, FeatureLevel.LATEST, false, Actor.SYSTEM)
        .get(90, TimeUnit.SECONDS);
  }

  private void remove(String id, boolean allowShrink) throws Exception {
    cluster.leader().voterChanges.remove(id, allowShrink, Actor.SYSTEM).get(90, TimeUnit.SECONDS);
  }

  private static List<LogStatus.PeerStatus> peersOf(TestNode node) {
    return node.log.status().peers();
  }

  @Test
  void rejectsAChangeDuringShutdown() throws Exception {
    cluster.bootstrap("n1");
    TestNode node = cluster.leader();
    node.voterChanges.close();

    assertThatThrownBy(
            () -> node.voterChanges.remove("n1", true, Actor.SYSTEM).get(60, TimeUnit.SECONDS))
        .hasCauseInstanceOf(MembershipException.class)
        .hasMessageContaining("is shutting down");
  }

  @Test
  void onlyTheLeaderChangesMembers() throws Exception {
    cluster.bootstrap("n1", "n2", "n3");
    cluster.apply(TestCommands.openSession("a"));
    // The commands so far needed only a majority, so the third node may still be opening its log.
    cluster.awaitEqualStates();

    assertThatThrownBy(() ->
            cluster
                .follower()
                .voterChanges
                .remove("n1", true, Actor.SYSTEM)
                .get(60, TimeUnit.SECONDS))
        .hasMessageContaining("only the leader");
  }
}
