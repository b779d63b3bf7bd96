package io.baton.coordinator.raft.voters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.raft.RaftConfig;
import io.baton.coordinator.raft.TestCluster;
import io.baton.coordinator.raft.snapshot.SnapshotOfferFilter;
import io.baton.coordinator.raft.snapshot.TestNode;
import io.baton.coordinator.service.VoterChanges;
import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tier.SOAK)
@Tag(Area.COORDINATORS)
class RejoinTest {
  @TempDir Path root;
  private TestCluster cluster;

  @BeforeEach
  void prepare() throws IOException {
    cluster = new TestCluster(root, TestCluster.tiny());
    cluster.bootstrapAndRegister("n1", "n2", "n3");
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
  }

  @Test
  void everyCoordinatorCanLoseItsDiskInTurn() throws Exception {
    cluster.createGroups("g-", 400);
    cluster.awaitPurgedLogs();

    for (String id : List.of("n1", "n2", "n3", "n1")) {
      restartEmpty(id);
      rejoin(id);
      assertThat(cluster.nodes.get(id).log.isVoter()).isTrue();
      cluster.awaitEqualStates();
    }
    cluster.stop("n1");
    cluster.stop("n2");
    cluster.start("n1");
    cluster.createGroups("more-", 1);

    TestNode leader = cluster.leader();
    assertThat(leader.callOnCore(() -> leader.replica.state.groups().size())).isEqualTo(401);
    assertThat(registration("n1").generation()).isEqualTo(2);
    assertThat(leader.log.status().leaderId()).isIn("n1", "n3");
    assertThat(leader.log.status().peers())
        .extracting(LogStatus.PeerStatus::id)
        .hasSize(2)
        .contains("n2");
  }

  @Test
  void rejoinsAutomaticallyAndRetiresTheOldDirectory() throws Exception {
    cluster.preferences.put("n2", new RaftConfig.Preferences(true, false));
    cluster.stop("n2");
    Path old = Files.move(cluster.directory("n2"), root.resolve("old"));

    awaitRegistered(cluster.start("n2"));
    cluster.stop("n2");
    cluster.wipe("n2");
    Files.move(old, cluster.directory("n2"));
    TestNode returned = cluster.start("n2");

    await()
        .atMost(TestCluster.TIMEOUT)
        .until(() -> returned.faults.contains(RejoinPolicy.replacedMessage("n2")));
  }

  @Test
  void aNewDirectoryRejectsMessagesForTheOldOne() throws Exception {
    restartEmpty("n2");
    rejoin("n2");
    RaftServer.Division sender = cluster.nodes.get("n1").log.division();
    RaftProtos.RequestVoteRequestProto request =
        RaftProtos.RequestVoteRequestProto.newBuilder()
            .setPreVote(true)
            .setServerRequest(
                RaftProtos.RaftRpcRequestProto.newBuilder()
                    .setRequestorId(sender.getId().toByteString())
                    .setReplyId(RaftPeerId.valueOf("n2").toByteString())
                    .setRaftGroupId(
                        ProtoUtils.toRaftGroupIdProtoBuilder(sender.getGroup().getGroupId())))
            .build();

    await()
        .atMost(TestCluster.TIMEOUT)
        .untilAsserted(() ->
            assertThatThrownBy(() -> sender.getRaftServer().getServerRpc().requestVote(request))
                .hasMessageContaining("is now served by n2~1~"));
  }

  @Test
  void theLeaderCompletesARejoinThatEndedAfterTheAdmission() throws Exception {
    TestNode wiped = restartEmpty("n2");

    steps(cluster.leader()).admit(replacement(wiped));

    awaitRegistered(wiped);
  }

  @Test
  void theLeaderCompletesARejoinThatEndedBeforeTheRegistration() throws Exception {
    TestNode wiped = restartEmpty("n2");
    TestNode leader = cluster.leader();
    MembershipSteps failsToRegister =
        new MembershipSteps(
            leader.config,
            leader.directory,
            leader.log,
            leader.peers,
            (command, actor) ->
                !(command instanceof ClusterCommand.RegisterCoordinator register)
                        || register.coordinator().generation() == 0
                    ? leader.propose(command, actor)
                    : CompletableFuture.failedFuture(new IOException("lost leadership")));

    assertThatThrownBy(() ->
            new VoterRejoin(leader.config, leader.log, leader.registry, failsToRegister)
                .rejoin("n2", Actor.SYSTEM))
        .isInstanceOf(VoterChanges.MembershipException.class);

    awaitRegistered(wiped);
  }

  @Test
  void aCoordinatorThatHasTheLeadersFirstEntryDeclinesASnapshotUnlessTheLeaderInsists() {
    RaftServer.Division follower = cluster.follower().log.division();
    TermIndex known = follower.getRaftLog().getLastEntryTermIndex();
    SnapshotOfferFilter filter = new SnapshotOfferFilter(() -> follower);

    assertThat(
            follower
                .getStateMachine()
                .followerEvent()
                .notifyInstallSnapshotFromLeader(follower.getInfo().getRoleInfoProto(), known))
        .isCompletedWithValue(null);
    assertThat(filter.accepts(TermIndex.valueOf(known.getTerm() + 1, known.getIndex()))).isTrue();
    assertThat(filter.accepts(known)).isFalse();
    await().atMost(TestCluster.TIMEOUT).until(() -> filter.accepts(known));
  }

  @Test
  void repeatingTheRequestChangesNothing() throws Exception {
    restartEmpty("n3");
    rejoin("n3");
    rejoin("n3");
    rejoin("n1");

    assertThat(registration("n3").generation()).isEqualTo(1);
    assertThat(registration("n1").generation()).isZero();
  }

  private TestNode restartEmpty(String id) throws Exception {
    cluster.stop(id);
    cluster.wipe(id);
    return cluster.start(id);
  }

  /** Retries, because the leader may change on a busy machine. */
  private void rejoin(String id) {
    await()
        .atMost(TestCluster.TIMEOUT)
        .untilAsserted(() ->
            assertThat(cluster.leader().voterChanges.rejoin(id, Actor.SYSTEM))
                .succeedsWithin(TestCluster.TIMEOUT));
  }

  private CoordinatorInfo registration(String id) {
    TestNode leader = cluster.leader();
    return leader.callOnCore(() -> leader.replica.state.coordinators().get(id));
  }

  private CoordinatorInfo replacement(TestNode node) {
    return registration(node.config.self()).withDirectory(node.directory.marker().directory(), 1);
  }

  private void awaitRegistered(TestNode node) {
    await()
        .atMost(TestCluster.TIMEOUT)
        .until(() -> registration(node.config.self()).equals(replacement(node)));
    cluster.awaitEqualStates();
  }

  private static MembershipSteps steps(TestNode leader) {
    return new MembershipSteps(
        leader.config, leader.directory, leader.log, leader.peers, leader::propose);
  }
}
