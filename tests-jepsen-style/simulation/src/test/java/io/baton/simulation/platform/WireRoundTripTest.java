package io.baton.simulation.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.ActiveMember;
import io.baton.agent.AgentProblem;
import io.baton.agent.ProblemCode;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.MemberConfig;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.agreement.CoordinatorLossPolicy;
import io.baton.agent.internal.protocol.health.HealthReport;
import io.baton.agent.internal.protocol.health.WorkTimes;
import io.baton.agent.internal.protocol.stream.StreamCloseReason;
import io.baton.agent.internal.protocol.takeover.Standing;
import io.baton.agent.internal.settings.DurationVariable;
import io.baton.coordinator.service.LeaderHint;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.service.session.OpenRequest;
import io.baton.coordinator.service.session.ToAgent;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Evidence;
import io.baton.coordinator.state.model.MemberLocation;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.Peer;
import io.baton.coordinator.state.model.PeerList;
import io.baton.coordinator.state.model.ReplicationProgress;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupCheck;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.simulation.Scenario;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.SimulationTrace;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Verifies that messages survive encoding and decoding field by field, including fields that no
 * simulation run uses.
 */
final class WireRoundTripTest {
  private static final PeerList PEERS = new PeerList(6, List.of(new Peer("m2", "i2", "d2", "h:2")));
  private static final io.baton.agent.internal.protocol.agreement.OfferedPeers DECODED_PEERS =
      new io.baton.agent.internal.protocol.agreement.OfferedPeers(
          6, List.of(new io.baton.agent.internal.protocol.agreement.PeerMember("m2", "i2", "h:2")));

  private final WireRoundTrip wire =
      new SimulatedCluster(Scenario.STANDARD, 1, SimulationTrace.OFF).coordinators().get(0).wire();

  // ------------------------------------------------------------------ agent to coordinator

  @Test
  void openRequestSurvivesTheRoundTrip() {
    byte[] sent = WireRoundTrip.encodeFromAgent(new OutboundMessage.Open("a", 2, 3, "c", 4, false));

    assertThat(WireRoundTrip.decodeOpen(sent))
        .isEqualTo(new OpenRequest("a", 2, 3, "c", "", false, false, true));
  }

  @Test
  void joinSurvivesTheRoundTrip() {
    MemberConfig member =
        new MemberConfig(
            "g",
            "m",
            "i3",
            "d",
            List.of("i1", "i2"),
            "m:80",
            Map.of("k", "v"),
            new io.baton.agent.internal.protocol.ReportedLocation("h", "z", 4, "h:5"),
            io.baton.agent.Readiness.READY,
            true,
            false,
            true,
            null,
            DurationVariable.ROLLOUT_TRIAL.defaultValue().toNanos());

    assertRoundTrip(
        new OutboundMessage.Join(6, member, io.baton.agent.Readiness.SYNCING, 7, null, false),
        new FromAgent.Join(
            6,
            "g",
            "m",
            "i3",
            "d",
            List.of("i1", "i2"),
            "m:80",
            Map.of("k", "v"),
            new MemberLocation("h", "z", 4, "h:5"),
            true,
            true,
            MemberReadiness.SYNCING,
            7,
            true,
            null,
            false));
  }

  @Test
  void keepaliveReportLeaveAndCloseSurviveTheRoundTrip() {
    assertRoundTrip(
        new OutboundMessage.KeepAlive(
            1,
            Map.of(
                "g",
                new io.baton.agent.internal.protocol.MemberProgress(2, 300),
                "h",
                io.baton.agent.internal.protocol.MemberProgress.NONE)),
        new FromAgent.KeepAlive(
            1,
            Map.of("g", new ReplicationProgress(2, 300), "h", new ReplicationProgress(0, -1)),
            Map.of()));
    assertRoundTrip(
        new OutboundMessage.Report(
            "g",
            1,
            HealthReport.of(new Condition(Source.SERVICE, Condition.Kind.FAILING, "ill")),
            List.of(new OutboundMessage.SlotEpoch(2, 3)),
            List.of(new OutboundMessage.Lapse(4, 5, io.baton.agent.Cause.RESIGNED, "tired")),
            List.of(new OutboundMessage.SlotEpoch(6, 7)),
            8,
            9,
            false,
            new OutboundMessage.Releases(List.of(), List.of(), List.of()),
            null,
            List.of(),
            10,
            new WorkTimes(
                new WorkTimes.Stop(7, 1_000_000, 2_000_000), 3, 4_000_000, 2_000_000, 100_000_000)),
        new FromAgent.Report(
            "g",
            1,
            MemberReadiness.UNHEALTHY,
            "ill",
            List.of(new FromAgent.SlotEpoch(2, 3)),
            List.of(new FromAgent.Lapse(4, 5, ChangeCause.RESIGNED, "tired")),
            List.of(new FromAgent.SlotEpoch(6, 7)),
            8,
            9,
            false,
            new FromAgent.Releases(true, List.of(), Map.of()),
            null,
            null,
            Set.of(),
            null,
            10,
            new Evidence(
                List.of(new Condition(Source.SERVICE, Condition.Kind.FAILING, "ill")), 0, "", 0),
            new FromAgent.WorkAges(7, OptionalLong.of(99), 98, 3, 96, 2)));
    assertRoundTrip(new OutboundMessage.Leave("g", 1), new FromAgent.Leave("g", 1));
    assertRoundTrip(new OutboundMessage.CloseSession(), new FromAgent.Close());
  }

  private static void assertRoundTrip(OutboundMessage sent, FromAgent received) {
    assertThat(WireRoundTrip.decodeFromAgent(WireRoundTrip.encodeFromAgent(sent)))
        .isEqualTo(received);
  }

  // ------------------------------------------------------------------ coordinator to agent

  @Test
  void assignmentSurvivesTheRoundTrip() {
    assertRoundTrip(
        new ToAgent.Assignment(
            1,
            2,
            "g",
            3,
            new ToAgent.Timing(4, 5, 6, 7, 8, false),
            FailoverPolicy.CoordinatorLoss.HOLD_IF_PEERS_AGREE,
            new ToAgent.PeerLists(PeerList.NONE, PEERS, true, false, 13),
            List.of(
                new ToAgent.LeaseInstruction(8, 9, 0, null, 0, null, 0, null),
                new ToAgent.LeaseInstruction(10, 11, 12, ChangeCause.LAPSED, 0, null, 0, null)),
            ChangeCause.SUPERSEDED,
            List.of(),
            null,
            null,
            List.of(),
            1,
            null,
            null,
            false,
            false),
        new InboundMessage.Assignment(
            1,
            2,
            "g",
            3,
            new InboundMessage.Timing(4, 5, 6, 7, 8),
            CoordinatorLossPolicy.HOLD_IF_PEERS_AGREE,
            new InboundMessage.Peers(
                io.baton.agent.internal.protocol.agreement.OfferedPeers.NONE,
                DECODED_PEERS,
                true,
                false,
                13),
            List.of(
                new InboundMessage.AssignedLease(8, 9, null, null),
                new InboundMessage.AssignedLease(10, 11, io.baton.agent.Cause.REVOKED, null)),
            io.baton.agent.Cause.SUPERSEDED,
            List.of(),
            null,
            null,
            List.of(),
            1,
            Standing.CLEAR));
  }

  @ParameterizedTest
  @EnumSource
  void groupCheckSurvivesTheRoundTrip(GroupCheck.Kind kind) {
    List<String> target = kind == GroupCheck.Kind.GRPC ? List.of("h:1", "s") : List.of("t");
    long free = kind == GroupCheck.Kind.DISK ? 1 : 0;
    ToAgent.Assignment sent =
        new ToAgent.Assignment(
            1,
            2,
            "g",
            3,
            new ToAgent.Timing(4, 5, 6, 7, 8, false),
            FailoverPolicy.CoordinatorLoss.STOP,
            ToAgent.PeerLists.NONE,
            List.of(),
            null,
            List.of(new GroupCheck("c", kind, target, free, 2, 3, 4, 5)),
            null,
            null,
            List.of(),
            1,
            null,
            null,
            false,
            false);

    assertThat(WireRoundTrip.decodeToAgent(wire.encodeToAgent(sent)))
        .isInstanceOfSatisfying(
            InboundMessage.Assignment.class,
            received ->
                assertThat(received.checks())
                    .containsExactly(
                        new io.baton.agent.internal.protocol.health.CheckDefinition(
                            "c",
                            io.baton.agent.internal.protocol.health.CheckDefinition.Kind.valueOf(
                                kind.name()),
                            target,
                            free,
                            2,
                            3,
                            4,
                            5)));
  }

  @Test
  void acksJoinResponsesAndGroupViewsSurviveTheRoundTrip() {
    assertRoundTrip(
        new ToAgent.Ack(1, 2, 3, List.of(new ToAgent.Coverage("g", 4, 5, false)), null),
        new InboundMessage.Ack(
            1, 2, 3, List.of(new InboundMessage.Coverage("g", 4, 5, false)), null));
    assertRoundTrip(
        new ToAgent.JoinAnswer(1, 2, 3, "g", new ToAgent.Coverage("g", 4, 5, false), null),
        new InboundMessage.JoinAnswer(
            1, 2, 3, "g", new InboundMessage.Coverage("g", 4, 5, false), null, null));
    assertRoundTrip(
        new ToAgent.JoinAnswer(
            1, 2, 3, "g", null, new Outcome.Rejected(Outcome.Code.ALREADY_EXISTS, "", "no")),
        new InboundMessage.JoinAnswer(
            1,
            2,
            3,
            "g",
            null,
            new InboundMessage.JoinRefused(
                InboundMessage.JoinRefused.Reason.ALREADY_EXISTS,
                new AgentProblem(ProblemCode.UNAVAILABLE, "no")),
            null));
    assertRoundTrip(
        new ToAgent.GroupView(
            1, 2, "g", 3, List.of(new ToAgent.Active(4, 5, "m", "m:80", Map.of("k", "v"), true))),
        new InboundMessage.GroupView(
            1, 2, "g", 3, List.of(new ActiveMember(4, 5, "m", "m:80", Map.of("k", "v"), true))));
  }

  private void assertRoundTrip(ToAgent sent, InboundMessage received) {
    assertThat(WireRoundTrip.decodeToAgent(wire.encodeToAgent(sent))).isEqualTo(received);
  }

  @Test
  void leaderHintSurvivesTheRoundTripInEveryForm() {
    LeaderHint hint = new LeaderHint(5, "n2", "n2:7000");

    assertThat(WireRoundTrip.decodeHint(wire.encodeHint(hint)).address()).isEqualTo("n2:7000");
    assertThat(WireRoundTrip.decodeToAgent(wire.encodeToAgent(new ToAgent.Leader(hint))))
        .isEqualTo(new InboundMessage.Leader(WireRoundTrip.decodeHint(wire.encodeHint(hint))));
    assertThat(end(new RequestFailure.NotLeader(hint)))
        .isInstanceOfSatisfying(
            StreamCloseReason.NotLeader.class,
            end -> {
              assertThat(end.hint().term()).isEqualTo(5);
              assertThat(end.hint().address()).isEqualTo("n2:7000");
            });
  }

  @Test
  void requestFailuresMapToStreamCloseReasons() {
    assertThat(end(new RequestFailure.WrongCluster("c")))
        .isInstanceOf(StreamCloseReason.Refused.class);
    assertThat(end(new RequestFailure.Overloaded()))
        .isInstanceOf(StreamCloseReason.Overloaded.class);
    assertThat(end(new RequestFailure.ReadOnly())).isInstanceOf(StreamCloseReason.Broken.class);
    assertThat(end(new RequestFailure.OutcomeUnknown()))
        .isInstanceOf(StreamCloseReason.Broken.class);
    assertThat(end(new RequestFailure.Replaced("newer")))
        .isInstanceOf(StreamCloseReason.Broken.class);
  }

  private StreamCloseReason end(RequestFailure failure) {
    return WireRoundTrip.decodeFailure(wire.encodeFailure(failure));
  }
}
