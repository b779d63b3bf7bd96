package io.baton.coordinator.service.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.Agent;
import io.baton.coordinator.service.Cluster;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.LeaderHint;
import io.baton.coordinator.service.MemoryCoordinator;
import io.baton.coordinator.service.RecordingStream;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.command.Renewal;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.ReplicationProgress;
import io.baton.coordinator.state.spec.GroupCheck;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.TestSpecs;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Tests the lifecycle of an agent's stream and the order of its messages. Nothing is sent before
 * its round is applied (protocol rule 2), and only a session's newest stream is used (rule 13).
 */
final class AgentStreamRegistryTest {
  private final Cluster cluster = new Cluster(2);
  private final MemoryCoordinator first = cluster.servers.get(0);
  private final MemoryCoordinator second = cluster.servers.get(1);

  private void switchTo(String member) {
    cluster.accept(new OperatorCommand.Switchover(Cluster.GROUP, 0, "", member, 0));
  }

  // ------------------------------------------------------------------ opening a stream

  @Test
  void aNewStreamBeginsWithTheWelcomeAndTheCompleteSet() {
    Agent agent = cluster.agent("m");
    assertThat(agent.stream.kinds(0)).containsExactly("Welcome", "CompleteSet");
    ToAgent.Welcome welcome = agent.stream.last(ToAgent.Welcome.class);
    assertThat(welcome.clusterId()).isEqualTo(Cluster.ID);
    assertThat(welcome.defaultTtlMillis()).isEqualTo(5_000);
    assertThat(welcome.driftPermille()).isEqualTo(10);
    assertThat(welcome.leader()).isEqualTo(new LeaderHint(cluster.term(), "a", "a:7000"));
    assertThat(welcome.revision()).isEqualTo(welcome.session());
  }

  @Test
  void rule2_aStreamIsWelcomedOnlyOnceARoundHasConfirmedItsSession() {
    Agent agent = cluster.agent("m");
    cluster.quorum = false;
    agent.connect(first);
    assertThat(agent.stream.sent).isEmpty();
    cluster.quorum = true;
    cluster.commit();
    assertThat(agent.stream.kinds(0)).containsExactly("Welcome", "CompleteSet");
  }

  @Test
  void rule13_theCompleteSetListsEveryMembershipWithItsLeases() {
    Agent agent = cluster.member("m");
    agent.connect(first);
    cluster.commit();
    ToAgent.CompleteSet set = agent.stream.last(ToAgent.CompleteSet.class);
    assertThat(set.session()).isEqualTo(agent.session());
    assertThat(set.revision()).isEqualTo(first.state().revision());
    ToAgent.Assignment only = set.assignments().get(0);
    assertThat(set.assignments()).hasSize(1);
    assertThat(only.group()).isEqualTo(Cluster.GROUP);
    assertThat(only.endedCause()).isNull();
    assertThat(only.leases())
        .containsExactly(
            new ToAgent.LeaseInstruction(
                0, cluster.requireLease().epoch(), 0, null, 0, null, 0, null));
    assertThat(agent.stream.kinds(0)).containsExactly("Welcome", "CompleteSet", "GroupView");
  }

  @Test
  void rule13_theCompleteSetListsTheRevokedLeasesOfAnEndedMembership() {
    Agent agent = cluster.member("m");
    long epoch = cluster.requireLease().epoch();
    cluster.accept(new GroupCommand.DeleteGroup(Cluster.GROUP, 0));
    agent.connect(first);
    cluster.commit();
    ToAgent.Assignment only = agent.stream.last(ToAgent.CompleteSet.class).assignments().get(0);
    assertThat(only.endedCause()).isEqualTo(ChangeCause.GROUP_DELETED);
    assertThat(only.leases()).extracting(ToAgent.LeaseInstruction::epoch).containsExactly(epoch);
    assertThat(only.leases().get(0).revokedRevision()).isPositive();
  }

  @Test
  void anAgentWithTooManyPendingCommandsIsThrottled() {
    Agent agent = cluster.member("m");
    Agent other = cluster.member("n");
    cluster.quorum = false;

    int accepted = joinUntilThrottled(agent);
    assertThat(accepted)
        .as("alone")
        .isBetween(AgentConnection.MAX_UNANSWERED + 1, AgentConnection.MAX_QUEUED);
    assertThat(joinUntilThrottled(other))
        .as("behind a full round")
        .isEqualTo(AgentConnection.MAX_UNANSWERED);

    boolean[] resumed = new boolean[1];
    agent.connection.whenReady(() -> resumed[0] = true);
    assertThat(resumed[0]).isFalse();
    cluster.quorum = true;
    cluster.commit();
    assertThat(resumed[0]).isTrue();
  }

  private static int joinUntilThrottled(Agent agent) {
    int[] readyCalls = new int[1];
    for (int sent = 0; ; sent++) {
      agent.connection.whenReady(() -> readyCalls[0]++);
      if (readyCalls[0] == sent) {
        return sent;
      }
      agent.join("unknown", "m");
    }
  }

  @Test
  void aLargeReportIsQueuedInChunksAndTheNextMessageWaits() {
    Agent agent = cluster.member("m");
    long epoch = cluster.requireLease().epoch();
    int[] readyCalls = new int[1];
    cluster.quorum = false;

    agent.report(Collections.nCopies(5_000, lapse(epoch)), List.of());
    agent.connection.whenReady(() -> readyCalls[0]++);

    long queued = first.log.waiting.stream().mapToLong(r -> r.requests().size()).sum();
    assertThat(queued).isLessThanOrEqualTo(AgentConnection.MAX_QUEUED);
    assertThat(readyCalls[0]).isZero();
    cluster.quorum = true;
    cluster.commit();
    assertThat(cluster.proposed(AgentCommand.Lapsed.class)).isEqualTo(5_000);
    assertThat(readyCalls[0]).isEqualTo(1);
  }

  @Test
  void aSpecUpdateSendsTheNewChecksToTheMembers() {
    Agent agent = cluster.member("m");
    assertThat(agent.stream.last(ToAgent.Assignment.class).checks()).isEmpty();
    GroupCheck check =
        new GroupCheck("db", GroupCheck.Kind.TCP, List.of("db:1"), 0, 2_000, 1_000, 1, 3);

    cluster.accept(
        new GroupCommand.UpdateGroup(
            Cluster.GROUP, TestSpecs.withChecks(GroupSpec.DEFAULT, List.of(check)), 0));

    assertThat(agent.stream.last(ToAgent.Assignment.class).checks()).containsExactly(check);
  }

  private static FromAgent.Lapse lapse(long epoch) {
    return new FromAgent.Lapse(0, epoch, ChangeCause.LAPSED, "");
  }

  @Test
  void reportsAboutLeasesThatTheSessionDoesNotHoldAreIgnored() {
    Agent agent = cluster.member("m");
    Agent other = cluster.member("n");
    long epoch = cluster.requireLease().epoch();

    other.report(List.of(lapse(epoch)), List.of(new FromAgent.SlotEpoch(0, epoch)));
    agent.report(List.of(lapse(epoch - 1)), List.of(new FromAgent.SlotEpoch(0, epoch - 1)));
    cluster.commit();

    assertThat(cluster.proposed(AgentCommand.Lapsed.class)).isZero();
    assertThat(cluster.proposed(AgentCommand.Stopped.class)).isZero();
  }

  private static void report(Agent agent, MemberReadiness readiness) {
    agent.readiness = readiness;
    agent.report(List.of(), List.of());
  }

  private MemberReadiness readinessOf(String member) {
    return first.state().requireGroup(Cluster.GROUP).members().get(member).readiness();
  }

  @Test
  void onlyChangesOfTheReadinessAreProposedEvenWhileOthersAreInFlight() {
    Agent agent = cluster.member("m");
    cluster.quorum = false;

    report(agent, MemberReadiness.READY);
    report(agent, MemberReadiness.SYNCING);
    report(agent, MemberReadiness.SYNCING);
    report(agent, MemberReadiness.READY);
    cluster.quorum = true;
    cluster.commit();

    assertThat(cluster.proposed(AgentCommand.SetReadiness.class)).isEqualTo(2);
    assertThat(readinessOf("m")).isEqualTo(MemberReadiness.READY);
  }

  @Test
  void theFirstReportOfAStreamOverridesWhatAnEarlierStreamHasInFlight() {
    Agent agent = cluster.member("m");
    Agent earlier = new Agent("m");
    earlier.stream = agent.stream;
    earlier.connection = agent.connection;
    agent.connect(first);
    report(earlier, MemberReadiness.SYNCING);
    cluster.quorum = false;
    agent.stream = earlier.stream;

    report(agent, MemberReadiness.READY);
    cluster.quorum = true;
    cluster.commit();

    assertThat(readinessOf("m")).isEqualTo(MemberReadiness.READY);
  }

  @Test
  void messagesThatHaveArrivedTogetherShareOneRound() {
    List<Agent> agents = List.of(cluster.member("m"), cluster.member("n"), cluster.member("o"));
    List<Runnable> queued = new ArrayList<>();
    first.afterQueuedWork = queued::add;

    agents.forEach(agent -> report(agent, MemberReadiness.SYNCING));
    queued.forEach(Runnable::run);

    assertThat(first.log.lastProposed().requests()).hasSize(3);
  }

  @Test
  void progressForGroupsThatTheSessionHasNotJoinedIsDropped() {
    Agent agent = cluster.member("m");
    ReplicationProgress position = new ReplicationProgress(9, -1);

    agent.connection.received(
        new FromAgent.KeepAlive(1, Map.of(Cluster.GROUP, position, "unknown", position), Map.of()));
    cluster.run(250);

    assertThat(
            first.log.proposed.stream()
                .flatMap(r -> r.renewals().stream())
                .map(Renewal::progress)
                .filter(reported -> !reported.isEmpty()))
        .containsExactly(new TreeMap<>(Map.of(Cluster.GROUP, position)));
  }

  // ------------------------------------------------------------------ only the newest stream is
  // used

  @Test
  void rule13_aStreamWithoutAHigherNumberIsRejected() {
    Agent agent = cluster.agent("m");
    agent.connect(first, 5, agent.session());
    cluster.commit();
    RecordingStream newest = agent.stream;
    assertThat(agent.connect(first, 5, agent.session()).closed())
        .isInstanceOf(RequestFailure.Replaced.class);
    assertThat(agent.connect(first, 4, agent.session()).closed())
        .isInstanceOf(RequestFailure.Replaced.class);
    cluster.commit();
    assertThat(newest.closed()).isNull();
  }

  @Test
  void rule13_aRejectedStreamDoesNotResetTheHighestStreamNumber() {
    Agent agent = cluster.agent("m");
    long session = agent.session();
    agent.connect(first, 5, session);
    cluster.commit();
    RecordingStream newest = agent.stream;
    agent.connect(first, 1, 0);
    agent.connection.closed();
    assertThat(agent.connect(first, 3, session).closed())
        .isInstanceOf(RequestFailure.Replaced.class);
    cluster.commit();
    assertThat(newest.closed()).isNull();
  }

  @Test
  void rule13_closingAnOlderStreamDoesNotResetTheHighestStreamNumber() {
    Agent agent = new Agent("m");
    cluster.quorum = false;
    agent.connect(first, 1, 0);
    CoordinatorApi.AgentConnection earlier = agent.connection;
    RecordingStream newest = agent.connect(first, 3, 0);
    earlier.closed();
    assertThat(agent.connect(first, 2, 0).closed()).isInstanceOf(RequestFailure.Replaced.class);
    cluster.quorum = true;
    cluster.commit();
    assertThat(newest.closed()).isNull();
    assertThat(newest.all(ToAgent.Welcome.class)).hasSize(1);
  }

  @Test
  void rule13_theEndOfAnAbandonedSessionDoesNotResetTheHighestStreamNumber() {
    Agent agent = cluster.agent("m");
    long abandoned = agent.session();
    agent.connect(first, 2, 0);
    cluster.commit();
    long session = agent.session();
    agent.join(Cluster.GROUP, "m");
    agent.connect(first, 5, session);
    cluster.run(10_000, agent);
    assertThat(first.state().session(abandoned)).isNull();

    assertThat(agent.connect(first, 3, session).closed())
        .isInstanceOf(RequestFailure.Replaced.class);
  }

  @Test
  void rule13_assignmentsAndAcksGoToTheNewestStreamOnly() {
    Agent agent = cluster.member("m");
    RecordingStream old = agent.stream;
    CoordinatorApi.AgentConnection oldConnection = agent.connection;
    agent.connect(first);
    cluster.commit();
    int before = old.sent.size();
    assertThat(old.closed()).isInstanceOf(RequestFailure.Replaced.class);
    oldConnection.received(new FromAgent.KeepAlive(99, new TreeMap<>(), Map.of()));
    agent.keepAlive();
    cluster.run(200);
    assertThat(old.sent).hasSize(before);
    assertThat(agent.stream.all(ToAgent.Ack.class)).hasSize(1);
    assertThat(agent.stream.last(ToAgent.Ack.class).number()).isEqualTo(agent.keepalive);
  }

  @Test
  void rule13_closingAReplacedStreamDoesNotAffectTheNewest() {
    Agent agent = cluster.member("m");
    CoordinatorApi.AgentConnection old = agent.connection;
    agent.connect(first);
    cluster.commit();
    old.closed();
    agent.keepAlive();
    cluster.run(200);
    assertThat(agent.stream.all(ToAgent.Ack.class)).hasSize(1);
  }

  @Test
  void anAgentCannotUseAnotherAgentsSession() {
    Agent agent = cluster.member("m");
    Agent stranger = new Agent("stranger");
    stranger.connect(first, 1, agent.session());
    stranger.connection.received(new FromAgent.KeepAlive(1, new TreeMap<>(), Map.of()));
    cluster.commit();
    assertThat(stranger.stream.kinds(0)).containsExactly("SessionGone");
    assertThat(agent.stream.closed()).isNull();
  }

  // ------------------------------------------------------------------ ended sessions

  @Test
  void rule13_sessionGoneIsSentOnlyAfterARoundConfirmsIt() {
    Agent agent = cluster.agent("m");
    cluster.run(5_200);
    cluster.quorum = false;
    agent.connect(first);
    assertThat(agent.stream.sent).isEmpty();
    assertThat(agent.stream.closed()).isNull();
    cluster.quorum = true;
    cluster.commit();
    assertThat(agent.stream.kinds(0)).containsExactly("SessionGone");
    assertThat(agent.stream.closed()).isNotNull();
  }

  @Test
  void rule13_aDeposedLeaderNeverSendsSessionGone() {
    Agent agent = cluster.agent("m");
    first.cutOff = true;
    agent.connect(first, 2, agent.session() + 100);
    cluster.depose(second);
    cluster.run(1_000);
    assertThat(agent.stream.sent).isEmpty();
    cluster.notifyOfLeader(first);
    assertThat(agent.stream.sent).isEmpty();
    assertThat(agent.stream.closed()).isInstanceOf(RequestFailure.NotLeader.class);
  }

  @Test
  void anAgentWhoseSessionIsGoneOpensANewOneUnderANewNumber() {
    Agent agent = cluster.agent("m");
    cluster.run(5_200);
    agent.connect(first);
    cluster.commit();
    agent.connect(first, ++agent.streamNumber, 0);
    cluster.commit();
    assertThat(agent.stream.kinds(0)).containsExactly("Welcome", "CompleteSet");
  }

  @Test
  void anExpiryReportsItsCauseAndClosesTheStream() {
    Agent agent = cluster.agent("m");
    cluster.run(5_200);
    assertThat(agent.stream.last(ToAgent.SessionGone.class).cause())
        .isEqualTo(ChangeCause.SESSION_EXPIRED);
    assertThat(agent.stream.closed()).isNotNull();
  }

  @Test
  void aDeposedLeaderClosesEveryStream() {
    Agent welcomed = cluster.member("m");
    cluster.quorum = false;
    Agent waiting = new Agent("w");
    waiting.connect(first);
    cluster.elect(second);
    LeaderHint hint = new LeaderHint(cluster.term(), "b", "b:7000");
    assertThat(welcomed.stream.closed()).isNotNull();
    assertThat(waiting.stream.closed()).isNotNull();
    welcomed.connect(second);
    cluster.quorum = true;
    cluster.commit();
    assertThat(welcomed.stream.last(ToAgent.Welcome.class).leader()).isEqualTo(hint);
  }

  // ------------------------------------------------------------------ message order

  @Test
  void rule13_anAssignmentIsSentBeforeTheAckOfItsRound() {
    Agent agent = cluster.member("m");
    cluster.member("n");
    cluster.run(100);
    int before = agent.stream.sent.size();
    cluster.quorum = false;
    agent.keepAlive();
    first.submit(new OperatorCommand.Switchover(Cluster.GROUP, 0, "", "n", 0));
    cluster.commitOne();
    assertThat(agent.stream.kinds(before)).containsExactly("Assignment", "GroupView", "Ack");
    assertThat(agent.stream.last(ToAgent.Assignment.class).leases().get(0).revokedRevision())
        .isPositive();
  }

  @Test
  void rule13_anAssignmentIsSentBeforeTheJoinResponseOfItsRound() {
    Agent agent = cluster.agent("m");
    int before = agent.stream.sent.size();
    agent.join(Cluster.GROUP, "m");
    cluster.commit();
    List<String> kinds = agent.stream.kinds(before);
    assertThat(kinds.indexOf("Assignment")).isLessThan(kinds.indexOf("JoinAnswer"));
    assertThat(kinds.lastIndexOf("Assignment")).isLessThan(kinds.indexOf("JoinAnswer"));
    assertThat(kinds.lastIndexOf("GroupView")).isGreaterThan(kinds.indexOf("JoinAnswer"));
  }

  @Test
  void rule13_revisionsNeverDecreaseOnAStream() {
    Agent agent = cluster.member("m");
    Agent other = cluster.member("n");
    switchTo("n");
    agent.stopped(cluster.requireLease().epoch());
    cluster.run(1_000, agent, other);
    List<Long> revisions =
        agent.stream.all(ToAgent.Assignment.class).stream()
            .map(ToAgent.Assignment::revision)
            .toList();
    assertThat(revisions).isSorted().hasSizeGreaterThan(2);
    assertThat(agent.stream.last(ToAgent.Ack.class).revision()).isEqualTo(first.state().revision());
  }

  @Test
  void everyMemberOfAGroupSeesWhoIsActive() {
    Agent agent = cluster.member("m");
    Agent other = cluster.member("n");
    long epoch = cluster.requireLease().epoch();
    assertThat(other.stream.last(ToAgent.GroupView.class).active())
        .extracting(ToAgent.Active::member, ToAgent.Active::started)
        .containsExactly(org.assertj.core.groups.Tuple.tuple("m", false));
    agent.connection.received(
        new FromAgent.Report(
            Cluster.GROUP,
            agent.joinRevision(),
            MemberReadiness.READY,
            "",
            List.of(new FromAgent.SlotEpoch(0, epoch)),
            List.of(),
            List.of(),
            0,
            0,
            false,
            FromAgent.Releases.NONE,
            null,
            null,
            Set.of(),
            null,
            0,
            null,
            null));
    cluster.run(100);
    assertThat(other.stream.last(ToAgent.GroupView.class).active())
        .extracting(ToAgent.Active::started)
        .containsExactly(true);
    cluster.run(100);
    switchTo("n");
    assertThat(other.stream.last(ToAgent.GroupView.class).active()).isEmpty();
  }

  @Test
  void theFirstViewChangeIsSentImmediatelyAndLaterOnesOncePerTick() {
    Agent agent = cluster.member("m");
    Agent other = cluster.member("n");
    cluster.run(100);
    int before = other.stream.all(ToAgent.GroupView.class).size();

    agent.started(cluster.requireLease().epoch());
    cluster.commit();
    assertThat(other.stream.all(ToAgent.GroupView.class)).hasSize(before + 1);
    switchTo("n");
    agent.stopped(cluster.requireLease().epoch());
    cluster.commit();
    other.started(cluster.requireLease().epoch());
    cluster.commit();
    assertThat(other.stream.all(ToAgent.GroupView.class)).hasSize(before + 1);

    cluster.run(100);
    assertThat(other.stream.all(ToAgent.GroupView.class)).hasSize(before + 2);
    assertThat(other.stream.last(ToAgent.GroupView.class).active())
        .extracting(ToAgent.Active::member, ToAgent.Active::started)
        .containsExactly(org.assertj.core.groups.Tuple.tuple("n", true));
  }

  @Test
  void theViewsOfAllMembersShareOneListInstance() {
    Agent agent = cluster.member("m");
    Agent other = cluster.member("n");
    cluster.run(100);
    agent.started(cluster.requireLease().epoch());
    cluster.commit();
    ToAgent.GroupView one = agent.stream.last(ToAgent.GroupView.class);
    ToAgent.GroupView another = other.stream.last(ToAgent.GroupView.class);
    assertThat(one.session()).isEqualTo(agent.session());
    assertThat(another.session()).isEqualTo(other.session());
    assertThat(another.active()).isSameAs(one.active());
  }
}
