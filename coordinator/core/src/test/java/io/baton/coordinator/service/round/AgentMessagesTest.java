package io.baton.coordinator.service.round;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.Agent;
import io.baton.coordinator.service.Cluster;
import io.baton.coordinator.service.MemoryCoordinator;
import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.service.session.ToAgent;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.MemberReadiness;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests the leader's responses to keepalives, joins and reports. It responds only after their round
 * is applied (protocol rule 2), acknowledges exactly what was renewed (rule 11), and tolerates
 * repeated reports (rule 14).
 */
final class AgentMessagesTest {
  private final Cluster cluster = new Cluster(2);
  private final MemoryCoordinator first = cluster.servers.get(0);
  private final MemoryCoordinator second = cluster.servers.get(1);

  // ------------------------------------------------------------------ acknowledgements

  @Test
  void rule2_aKeepaliveIsAcknowledgedOnceItsRoundIsApplied() {
    Agent agent = cluster.member("m");
    cluster.quorum = false;
    agent.keepAlive();
    cluster.run(200);
    assertThat(agent.stream.all(ToAgent.Ack.class)).isEmpty();
    cluster.quorum = true;
    cluster.commit();
    assertThat(agent.stream.all(ToAgent.Ack.class)).hasSize(1);
  }

  @Test
  void rule11_anAckCarriesTheProposedKeepaliveNumberAndTheCoveredMemberships() {
    Agent agent = cluster.member("m");
    cluster.quorum = false;
    agent.keepAlive();
    cluster.run(210);
    long proposedNumber = agent.keepalive;
    agent.keepAlive();
    cluster.commitOne();
    ToAgent.Ack ack = agent.stream.last(ToAgent.Ack.class);
    assertThat(ack.number()).isEqualTo(proposedNumber);
    assertThat(ack.covered())
        .containsExactly(new ToAgent.Coverage(Cluster.GROUP, agent.joinRevision(), 5_000, false));
  }

  @Test
  void rule11_noAcknowledgementCoversAMembershipThatEnded() {
    Agent agent = cluster.member("m");
    cluster.accept(new GroupCommand.DeleteGroup(Cluster.GROUP, 0));
    agent.keepAlive();
    cluster.run(250);
    assertThat(agent.stream.last(ToAgent.Ack.class).covered()).isEmpty();
  }

  // ------------------------------------------------------------------ joins

  @Test
  void aJoinResponseCarriesTheJoinIdAndTheMembership() {
    Agent agent = cluster.agent("m");
    long id = agent.join(Cluster.GROUP, "m");
    cluster.commit();
    ToAgent.JoinAnswer answer = agent.joinAnswer();
    assertThat(answer.joinId()).isEqualTo(id);
    assertThat(answer.refused()).isNull();
    assertThat(answer.joined())
        .isEqualTo(new ToAgent.Coverage(Cluster.GROUP, agent.joinRevision(), 5_000, false));
  }

  @Test
  void aJoinOfAnUnknownGroupIsRefused() {
    Agent agent = cluster.agent("m");
    agent.join("nowhere", "m");
    cluster.commit();
    assertThat(agent.joinAnswer().joined()).isNull();
    assertThat(agent.joinAnswer().refused())
        .isNotNull()
        .extracting(Outcome.Rejected::code)
        .isEqualTo(Outcome.Code.NOT_FOUND);
  }

  @Test
  void aJoinWhoseMembershipEndedInTheSameRoundIsRefused() {
    Agent agent = cluster.agent("m");
    for (int i = 0; i < InFlightLimit.DEFAULT.maxRounds(); i++) {
      cluster.quorum = false;
      first.read();
    }
    agent.join(Cluster.GROUP, "m");
    first.submit(new GroupCommand.DeleteGroup(Cluster.GROUP, 0));
    cluster.quorum = true;
    cluster.commit();
    assertThat(agent.joinAnswer().joined()).isNull();
    assertThat(agent.joinAnswer().refused())
        .isNotNull()
        .extracting(Outcome.Rejected::code)
        .isEqualTo(Outcome.Code.NOT_FOUND);
  }

  @Test
  void aRepeatedJoinReturnsTheExistingMembership() {
    Agent agent = cluster.member("m");
    ToAgent.Coverage before = agent.joinAnswer().joined();
    int messages = agent.stream.sent.size();
    long id = agent.join(Cluster.GROUP, "m");
    cluster.commit();
    assertThat(agent.stream.kinds(messages))
        .containsExactly("Assignment", "JoinAnswer", "GroupView");
    assertThat(agent.joinAnswer().joinId()).isEqualTo(id);
    assertThat(agent.joinAnswer().joined()).isNotNull().isEqualTo(before);
  }

  // ------------------------------------------------------------------ reports (rule 14)

  @Test
  void rule14_aRepeatedLapseReportIsAppliedOnlyOnce() {
    Agent agent = cluster.member("m");
    long epoch = cluster.requireLease().epoch();
    agent.lapsed(epoch);
    cluster.commit();
    assertThat(cluster.requireLease().isRevoked()).isTrue();
    long revision = first.state().revision();
    agent.lapsed(epoch);
    agent.lapsed(epoch);
    cluster.commit();
    assertThat(first.state().revision()).isEqualTo(revision);
  }

  @Test
  void aRepeatedStartReportIsProposedOnlyOnce() {
    Agent agent = cluster.member("m");
    long epoch = cluster.requireLease().epoch();
    for (int i = 0; i < 3; i++) {
      agent.started(epoch);
      cluster.commit();
    }
    assertThat(cluster.requireLease().started()).isTrue();
    assertThat(cluster.proposed(AgentCommand.Started.class)).isEqualTo(1);
  }

  @Test
  void rule14_aReportLostInALeaderChangeIsAppliedWhenItIsResent() {
    Agent agent = cluster.member("m");
    Agent other = cluster.member("n");
    long epoch = cluster.requireLease().epoch();
    cluster.quorum = false;
    agent.lapsed(epoch);
    agent.stopped(epoch);
    cluster.elect(second);
    cluster.quorum = true;
    agent.connect(second);
    other.connect(second);
    cluster.commit();
    assertThat(cluster.holder()).isEqualTo("m");
    agent.report(
        List.of(new FromAgent.Lapse(0, epoch, ChangeCause.LAPSED, "")),
        List.of(new FromAgent.SlotEpoch(0, epoch)));
    cluster.commit();
    assertThat(cluster.holder()).isEqualTo("n");
  }

  @Test
  void rule14_anUnhealthyMemberIsNotGrantedTheLeaseItJustGaveUp() {
    Agent agent = cluster.member("m");
    long epoch = cluster.requireLease().epoch();
    agent.connection.received(
        new FromAgent.Report(
            Cluster.GROUP,
            agent.joinRevision(),
            MemberReadiness.UNHEALTHY,
            "disk full",
            List.of(),
            List.of(new FromAgent.Lapse(0, epoch, ChangeCause.LAPSED, "")),
            List.of(new FromAgent.SlotEpoch(0, epoch)),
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
    cluster.commit();
    assertThat(cluster.holder()).isEmpty();
    assertThat(cluster.history(HistoryEvent.Type.LEASE_GRANTED)).hasSize(1);
  }

  @Test
  void rule14_aStopReportIsAppliedEvenAfterTheMembershipEnded() {
    Agent agent = cluster.member("m");
    long epoch = cluster.requireLease().epoch();
    cluster.accept(new GroupCommand.DeleteGroup(Cluster.GROUP, 0));
    agent.stopped(epoch);
    cluster.commit();
    assertThat(first.state().groups()).isEmpty();
  }

  @Test
  void anAgentThatClosesEndsItsSession() {
    Agent agent = cluster.agent("m");
    agent.connection.received(new FromAgent.Close());
    cluster.commit();
    assertThat(agent.stream.last(ToAgent.SessionGone.class).cause()).isEqualTo(ChangeCause.LEFT);
    assertThat(first.state().sessions()).isEmpty();
  }

  @Test
  void aClosingAgentReceivesSessionGoneEvenIfItsKeepaliveIsInTheSameRound() {
    Agent agent = cluster.agent("m");
    agent.keepAlive();
    agent.connection.received(new FromAgent.Close());
    cluster.commit();
    assertThat(agent.stream.last(ToAgent.SessionGone.class).cause()).isEqualTo(ChangeCause.LEFT);
  }
}
