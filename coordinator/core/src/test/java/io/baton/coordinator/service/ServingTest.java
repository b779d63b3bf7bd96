package io.baton.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.session.OpenRequest;
import io.baton.coordinator.service.session.ToAgent;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.model.CoordinatorInfo;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests which coordinator serves which requests. It covers leader changes, during which no response
 * may precede its round (protocol rule 2), leader hints, draining, read-only mode, clients of
 * another cluster, and bootstrap.
 */
final class ServingTest {
  private final Cluster cluster = new Cluster(3);
  private final MemoryCoordinator first = cluster.servers.get(0);
  private final MemoryCoordinator second = cluster.servers.get(1);

  private static Command openSession() {
    return TestCommands.openSession("agent");
  }

  private LeaderHint hint(MemoryCoordinator leader) {
    return new LeaderHint(cluster.term(), leader.id, leader.id + ":7000");
  }

  @Test
  void rule2_aLinearizableReadSeesWhatWasAcknowledgedBeforeIt() {
    cluster.quorum = false;
    RecordedReply<Outcome> write = first.submit(openSession());
    RecordedReply<Long> read = first.read();
    assertThat(read.isPending()).isTrue();
    cluster.commitOne();
    assertThat(write.answer()).isInstanceOf(Outcome.Applied.class);
    assertThat(read.isPending()).isTrue();
    cluster.commitOne();
    assertThat(read.answer()).isEqualTo(first.state().revision());
  }

  @Test
  void rule2_aDeposedLeaderThatIsPartitionedConfirmsNothing() {
    first.cutOff = true;
    cluster.depose(second);
    second.node.ready(cluster.term());
    RecordedReply<Outcome> write = first.submit(openSession());
    RecordedReply<Long> read = first.read();
    cluster.run(2_000);
    assertThat(write.isPending()).isTrue();
    assertThat(read.isPending()).isTrue();
    cluster.notifyOfLeader(first);
    assertThat(write.failure()).isEqualTo(new RequestFailure.OutcomeUnknown());
    assertThat(read.failure()).isInstanceOf(RequestFailure.NotLeader.class);
  }

  @Test
  void rule2_aRoundThatTheNextLeaderCommitsIsNotAnsweredASecondTime() {
    cluster.quorum = false;
    RecordedReply<Outcome> write = first.submit(openSession());
    Round left = first.log.lastProposed();
    long before = first.state().revision();
    cluster.elect(second);
    assertThat(write.failure()).isEqualTo(new RequestFailure.OutcomeUnknown());
    cluster.commit(left);
    assertThat(write.answer()).isNull();
    assertThat(first.state().revision()).isEqualTo(before + 1);
    assertThat(second.state().revision()).isEqualTo(before + 1);
  }

  @Test
  void rule2_aLeaderAnswersNothingBeforeItIsReady() {
    cluster.depose(second);
    assertThat(second.submit(openSession()).failure())
        .isEqualTo(new RequestFailure.NotLeader(hint(second)));
    assertThat(second.read().failure()).isEqualTo(new RequestFailure.NotLeader(hint(second)));
    second.node.ready(cluster.term());
    RecordedReply<Outcome> write = second.submit(openSession());
    cluster.commit();
    assertThat(write.answer()).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void aFollowerReturnsALeaderHintAndServesLocalReads() {
    assertThat(second.submit(openSession()).failure())
        .isEqualTo(new RequestFailure.NotLeader(hint(first)));
    assertThat(second.read().failure()).isEqualTo(new RequestFailure.NotLeader(hint(first)));
    RecordingStream stream = new RecordingStream();
    second.node.open(new OpenRequest("x", 1, 0, "", "", false, false, false), stream);
    assertThat(stream.closed()).isEqualTo(new RequestFailure.NotLeader(hint(first)));
    assertThat(second.state().revision()).isEqualTo(first.state().revision());
  }

  @Test
  void aLeaderWatchIsNotifiedImmediatelyAndOnEveryChange() {
    List<LeaderHint> hints = new ArrayList<>();
    LeaderHint before = hint(first);
    CoordinatorApi.Subscription subscription = cluster.servers.get(2).node.watchLeader(hints::add);
    assertThat(hints).containsExactly(before);
    cluster.elect(second);
    assertThat(hints).containsExactly(before, hint(second));
    subscription.cancel();
    cluster.elect(first);
    assertThat(hints).hasSize(2);
  }

  @Test
  void rule13_aHintOfAnEarlierTermIsIgnored() {
    List<LeaderHint> hints = new ArrayList<>();
    cluster.elect(second);
    CoordinatorCore node = cluster.servers.get(2).node;
    node.watchLeader(hints::add);
    node.leaderChanged(cluster.term() - 1, "a");
    assertThat(hints).containsExactly(hint(second));
  }

  @Test
  void aLeaderWatchIsNotifiedWhenNoLeaderIsKnown() {
    List<LeaderHint> hints = new ArrayList<>();
    second.node.watchLeader(hints::add);
    second.node.leaderChanged(cluster.term() + 1, "");
    assertThat(hints).endsWith(new LeaderHint(cluster.term() + 1, "", ""));
  }

  @Test
  void aFormerLeaderDoesNotNameItselfInHints() {
    Agent agent = cluster.agent("x");
    first.node.notLeader();
    assertThat(agent.stream.closed())
        .isEqualTo(new RequestFailure.NotLeader(new LeaderHint(cluster.term(), "", "")));
    assertThat(first.read().failure())
        .isEqualTo(new RequestFailure.NotLeader(new LeaderHint(cluster.term(), "", "")));
    first.node.ready(cluster.term());
    List<LeaderHint> hints = new ArrayList<>();
    first.node.watchLeader(hints::add);
    assertThat(hints).containsExactly(hint(first));
  }

  @Test
  void aDrainingCoordinatorRefusesNewWorkAndFinishesPendingWork() {
    Agent agent = cluster.member("m");
    cluster.quorum = false;
    RecordedReply<Outcome> earlier = first.submit(openSession());
    first.node.drain();
    assertThat(first.submit(openSession()).failure()).isInstanceOf(RequestFailure.NotLeader.class);
    assertThat(first.read().failure()).isInstanceOf(RequestFailure.NotLeader.class);
    RecordingStream stream = new RecordingStream();
    first.node.open(new OpenRequest("x", 1, 0, "", "", false, false, false), stream);
    assertThat(stream.closed()).isInstanceOf(RequestFailure.NotLeader.class);
    cluster.quorum = true;
    cluster.commit();
    assertThat(earlier.answer()).isInstanceOf(Outcome.Applied.class);
    agent.keepAlive();
    cluster.run(250);
    assertThat(agent.stream.last(ToAgent.Ack.class).number()).isEqualTo(agent.keepalive);
  }

  @Test
  void aReadOnlyCoordinatorRefusesCommandsAndNewSessions() {
    Agent agent = cluster.member("m");
    first.readOnly = true;
    assertThat(first.submit(openSession()).failure()).isEqualTo(new RequestFailure.ReadOnly());
    RecordingStream stream = new RecordingStream();
    first.node.open(new OpenRequest("x", 1, 0, "", "", false, false, false), stream);
    assertThat(stream.closed()).isEqualTo(new RequestFailure.ReadOnly());
    RecordedReply<Long> read = first.read();
    agent.connect(first);
    cluster.commit();
    assertThat(read.answer()).isEqualTo(first.state().revision());
    assertThat(agent.stream.last(ToAgent.Welcome.class).session()).isEqualTo(agent.session());
    cluster.run(10_000, agent);
    assertThat(cluster.holder()).as("existing sessions keep renewing").isEqualTo("m");
  }

  @Test
  void anAgentOfAnotherClusterIsRefused() {
    RecordingStream stream = new RecordingStream();
    first.node.open(new OpenRequest("x", 1, 0, "other", "", false, false, false), stream);
    assertThat(stream.closed()).isEqualTo(new RequestFailure.WrongCluster(Cluster.ID));
    RecordingStream own = new RecordingStream();
    first.node.open(new OpenRequest("x", 1, 0, Cluster.ID, "", false, false, false), own);
    cluster.commit();
    assertThat(own.last(ToAgent.Welcome.class).clusterId()).isEqualTo(Cluster.ID);
  }

  @Test
  void bootstrapIsRetriedIfTheFirstProposalFails() {
    MemoryCoordinator server = new MemoryCoordinator("a");
    server.node.leaderChanged(1, "a");
    server.node.ready(1);
    assertThat(server.submit(openSession()).failure()).isInstanceOf(RequestFailure.NotLeader.class);
    Round bootstrap = server.log.waiting.remove();
    server.node.proposalFailed(bootstrap.id());
    server.ticker.advanceMillis(50);
    server.node.tick();
    assertThat(server.log.waiting).hasSize(1);
    server.node.applied(1, 1, server.log.waiting.remove());
    assertThat(server.state().cluster().id()).isEqualTo(Cluster.ID);
    server.ticker.advanceMillis(50);
    server.node.tick();
    assertThat(server.log.waiting).as("the cluster is bootstrapped only once").isEmpty();
  }

  @Test
  void bootstrapWaitsUntilEveryVoterHasALogEntry() {
    MemoryCoordinator server = new MemoryCoordinator("a");
    server.log.setLeaderStatus(0, MemoryLog.peer("b", 0, 0), MemoryLog.peer("c", -1, 0));
    server.node.leaderChanged(1, "a");
    server.node.ready(1);
    assertThat(server.log.waiting).isEmpty();

    server.log.setLeaderStatus(0, MemoryLog.peer("b", 0, 0), MemoryLog.peer("c", 0, 0));
    server.ticker.advanceMillis(50);
    server.node.tick();

    assertThat(server.log.waiting).hasSize(1);
  }

  /**
   * Otherwise an agent would lose the cluster once all its configured coordinators were replaced.
   */
  @Test
  void aLeaderWatchIsAlsoNotifiedOfNewCoordinators() {
    int[] notifications = new int[1];
    first.node.watchLeader(hint -> notifications[0]++);
    assertThat(notifications[0]).isEqualTo(1);

    cluster.accept(
        new ClusterCommand.RegisterCoordinator(
            new CoordinatorInfo("d", "dir-d", "d:7000", "d:7002", "d:7001", false)));
    assertThat(notifications[0]).isEqualTo(2);

    cluster.accept(TestCommands.openSession("agent"));
    assertThat(notifications[0]).isEqualTo(2);
  }

  @Test
  void theStoreRecordsTheIndexOfInternalEntries() {
    first.node.appliedInternalEntry(cluster.term(), 77);
    assertThat(first.store.appliedIndex).isEqualTo(77);
  }
}
