package io.baton.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.level.LevelPolicy;
import io.baton.coordinator.service.level.LevelSupport;
import io.baton.coordinator.service.session.ToAgent;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.JoinBuilder;
import io.baton.coordinator.state.StateRestorer;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.coordinator.state.spec.GroupSpec;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a leader raises the feature level of the data that an earlier release has stored. */
final class LevelRaiseTest {
  private static final int SERVED = LevelPolicy.CURRENT.oldestServed();
  private static final LevelSupport NEW = new LevelSupport(SERVED, 1);
  private static final LevelSupport OLD = new LevelSupport(SERVED - 1, 1);
  private static final List<CoordinatorInfo> FOUNDERS =
      List.of(new CoordinatorInfo("a", "dir-a", "a:7000", "a:7002", "a:7001", false));

  private final Cluster cluster = new Cluster(List.of("a"));
  private final MemoryCoordinator leader = cluster.leader();
  private long storedRounds;

  /** Applies the log of an earlier release, with a working holder and a standby. */
  private void replayLog(int level, LevelPolicy policy) {
    leader.levels = policy;
    leader.restart();
    leader.node.stateReplaced(ClusterState.empty(), 0);
    leader.log.setLeaderStatus(0, MemoryLog.peer("b", 0, 0), MemoryLog.peer("c", 0, 0));
    replay(new ClusterCommand.Found(Cluster.ID, 60_000, 5_000, FOUNDERS));
    replay(new ClusterCommand.RaiseLevel(level, FeatureLevel.version(level)));
    replay(new GroupCommand.CreateGroup(Cluster.GROUP, GroupSpec.DEFAULT));
    for (String member : List.of("holder", "standby")) {
      replay(TestCommands.openSession(member));
      replay(JoinBuilder.of(sessionOf(member), Cluster.GROUP, member).build());
    }
    Lease lease = cluster.requireLease();
    replay(new AgentCommand.Started(lease.session(), Cluster.GROUP, 0, lease.epoch(), false));
  }

  private void replay(Command command) {
    RoundId id = new RoundId(new UUID(0, 0), ++storedRounds);
    cluster.commit(new Round(id, 1_000, List.of(), List.of(CommandRequest.of(command)), level()));
  }

  private void electAt(int level) {
    replayLog(level, LevelPolicy.CURRENT);
    cluster.elect(leader);
    respond("a", NEW);
  }

  private void respond(String voter, LevelSupport support) {
    assertThat(leader.levelQuestions).containsKey(voter);
    leader.levelQuestions.remove(voter).accept(support);
  }

  private int level() {
    return leader.state().cluster().featureLevel();
  }

  private long sessionOf(String agent) {
    return leader.state().sessionsOf(agent).get(0).id();
  }

  private Agent reconnect(String id) {
    Agent agent = new Agent(id);
    agent.connect(leader, ++agent.streamNumber, sessionOf(id));
    cluster.commit();
    return agent;
  }

  private void assertServesNothing() {
    assertThat(leader.read().failure()).isInstanceOf(RequestFailure.NotLeader.class);
    assertThat(leader.submit(TestCommands.openSession("late")).failure())
        .isInstanceOf(RequestFailure.NotLeader.class);
    assertThat(reconnect("holder").stream.closed()).isInstanceOf(RequestFailure.NotLeader.class);
  }

  @ParameterizedTest(name = "level {0}")
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void aLeaderRaisesWithOneOfThreeSilentAndMovesNothing(int stored) {
    electAt(stored);
    Lease before = cluster.requireLease();
    long revision = leader.state().revision();

    respond("b", NEW);
    cluster.commit();

    assertThat(level()).isEqualTo(SERVED);
    assertThat(leader.state().revision())
        .as("the raise is the only change")
        .isEqualTo(revision + 1);

    Agent holder = reconnect("holder");
    cluster.run(20_000, holder, reconnect("standby"));

    assertThat(holder.stream.all(ToAgent.Ack.class)).isNotEmpty();
    assertThat(cluster.requireLease()).isEqualTo(before);
    assertThat(leader.log.transfers).isEmpty();
  }

  @Test
  void aLeaderServesNothingUntilItHasAppliedTheRaise() {
    electAt(5);
    assertServesNothing();
    assertThat(leader.log.proposed).isEmpty();

    cluster.quorum = false;
    respond("b", NEW);
    assertThat(cluster.proposed(ClusterCommand.RaiseLevel.class)).isOne();
    assertServesNothing();

    cluster.quorum = true;
    cluster.commit();
    assertThat(reconnect("holder").stream.all(ToAgent.Welcome.class)).hasSize(1);
  }

  @Test
  void noLeaseExpiresBeforeTheRaiseAndTheGracePeriodBeginsWithIt() {
    electAt(4);
    cluster.run(30_000);
    assertThat(leader.log.proposed).isEmpty();

    respond("b", NEW);
    cluster.run(500);
    assertThat(cluster.holder()).isEqualTo("holder");

    cluster.run(10_000, reconnect("standby"));
    assertThat(cluster.holder()).as("the holder has not returned").isEqualTo("standby");
  }

  @Test
  void aLeaderWithoutAMajorityHandsOverAndAsksAgainIfItStillLeads() {
    electAt(5);
    respond("b", OLD);
    assertThat(leader.log.transfers).isEmpty();

    respond("c", LevelSupport.NONE);

    assertThat(leader.log.transfers)
        .singleElement()
        .asString()
        .contains("feature level 5", "b supports only level 5", "c did not respond", "0.6.0");
    assertThat(leader.log.proposed).isEmpty();
    assertServesNothing();

    cluster.run(900);
    assertThat(leader.levelQuestions).isEmpty();

    cluster.run(200);
    respond("a", NEW);
    respond("c", NEW);
    cluster.commit();
    assertThat(level()).isEqualTo(SERVED);
  }

  @Test
  void aResponseFromAnEarlierTermDoesNotCount() {
    electAt(5);
    Consumer<LevelSupport> late = leader.levelQuestions.remove("b");
    leader.node.notLeader();
    cluster.elect(leader);
    respond("a", NEW);

    late.accept(NEW);

    assertThat(leader.log.proposed).isEmpty();
  }

  @Test
  void aRaiseWhoseProposalFailsIsRepeated() {
    electAt(5);
    respond("b", NEW);
    leader.node.proposalFailed(leader.log.waiting.remove().id());

    cluster.run(10);
    respond("a", NEW);
    respond("b", NEW);
    cluster.commit();

    assertThat(level()).isEqualTo(SERVED);
  }

  @Test
  void aLeaderAtTheLatestLevelAsksNobody() {
    replayLog(FeatureLevel.LATEST, LevelPolicy.CURRENT);
    cluster.elect(leader);

    assertThat(leader.levelQuestions).isEmpty();
    assertThat(reconnect("holder").stream.all(ToAgent.Welcome.class)).hasSize(1);
  }

  @Test
  void aRestoreIsDecidedAtTheLevelOfItsBackupAndRaisedAfterwards() {
    replayLog(3, LevelPolicy.CURRENT);
    ClusterState seed = StateRestorer.seed(leader.state(), 1_000, 0);
    leader.bootstrapCommands = List.of(TestCommands.restore(Cluster.ID, 1_000, FOUNDERS));
    leader.node.stateReplaced(seed, leader.applied);

    cluster.elect(leader);
    assertThat(leader.levelQuestions).isEmpty();
    cluster.commit();

    assertThat(leader.state().cluster().id()).isEqualTo(Cluster.ID);
    assertThat(level()).isEqualTo(3);
    assertThat(leader.read().failure()).isInstanceOf(RequestFailure.NotLeader.class);

    respond("a", NEW);
    respond("b", NEW);
    cluster.commit();

    assertThat(level()).isEqualTo(SERVED);
    assertThat(StateRestorer.awaitsOldCluster(leader.state())).isTrue();
  }

  /** The policy of 0.6.0's successor, shifted down by one level so that both levels exist. */
  @Test
  void aServingLeaderRaisesOnceEveryVoterHasSupportedTheNextLevelForADay() {
    LevelSupport forADay = new LevelSupport(6, Duration.ofHours(24).toMillis());
    replayLog(5, new LevelPolicy(5, 6));
    cluster.elect(leader);
    respond("a", forADay);
    respond("b", forADay);
    respond("c", NEW);

    cluster.run(61_000, reconnect("holder"));
    assertThat(level()).isEqualTo(5);

    List.of("a", "b", "c").forEach(voter -> respond(voter, forADay));
    cluster.commit();

    assertThat(level()).isEqualTo(6);
    assertThat(cluster.history(HistoryEvent.Type.LEASE_GRANTED)).hasSize(1);
    assertThat(cluster.holder()).isEqualTo("holder");
  }
}
