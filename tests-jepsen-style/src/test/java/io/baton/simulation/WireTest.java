package io.baton.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.ActiveMember;
import io.baton.agent.internal.protocol.CoordinatorLoss;
import io.baton.agent.internal.protocol.Inbound;
import io.baton.agent.internal.protocol.MemberConfig;
import io.baton.agent.internal.protocol.Outbound;
import io.baton.agent.internal.protocol.StreamEnd;
import io.baton.coordinator.service.FromAgent;
import io.baton.coordinator.service.LeaderHint;
import io.baton.coordinator.service.Open;
import io.baton.coordinator.service.Refusal;
import io.baton.coordinator.service.ToAgent;
import io.baton.coordinator.state.Cause;
import io.baton.coordinator.state.FailoverPolicy;
import io.baton.coordinator.state.FeatureLevel;
import io.baton.coordinator.state.GroupCheck;
import io.baton.coordinator.state.Outcome;
import io.baton.coordinator.state.Peer;
import io.baton.coordinator.state.PeerList;
import io.baton.coordinator.state.Progress;
import io.baton.coordinator.state.Readiness;
import io.baton.coordinator.state.Site;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.CoordinatorMessage;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What one side says is what the other one hears, to the last field: that of no seed included. */
final class WireTest {
  private static final PeerList PEERS = new PeerList(6, List.of(new Peer("m2", "i2", "d2", "h:2")));
  private static final io.baton.agent.internal.protocol.PeerList HEARD_PEERS =
      new io.baton.agent.internal.protocol.PeerList(
          6, List.of(new io.baton.agent.internal.protocol.Peer("m2", "i2", "h:2")));

  private final Wire wire = new World(Scenario.STANDARD, 1, Trace.OFF).coordinators().get(0).wire();

  @Test
  void anOlderReleaseNeitherSendsNorSeesReleaseRequests() {
    io.baton.proto.v1.Report.Builder report = io.baton.proto.v1.Report.newBuilder().setGroup("g");
    AgentMessage oldReport = AgentMessage.newBuilder().setReport(report).build();
    report.setHandlesReleaseRequests(true).addReleasingBuilder();
    report.addDemotingBuilder();
    report.addForcedBuilder();
    AgentMessage newReport = AgentMessage.newBuilder().setReport(report).build();
    CoordinatorMessage.Builder set = CoordinatorMessage.newBuilder();
    var assignment = set.getCompleteSetBuilder().addAssignmentsBuilder();
    var order = assignment.addLeasesBuilder().setEpoch(7);
    CoordinatorMessage oldSet = set.build();
    assignment.setAcceptsReleasing(true);
    order.setReleaseRequestedAtRevision(9).setReleaseCauseValue(1);

    assertThat(OlderMessages.at(FeatureLevel.SECOND, newReport)).isEqualTo(oldReport);
    assertThat(OlderMessages.at(FeatureLevel.SECOND, set.build())).isEqualTo(oldSet);
    assertThat(OlderMessages.at(FeatureLevel.THIRD, newReport)).isEqualTo(newReport);
    assertThat(OlderMessages.at(FeatureLevel.THIRD, set.build())).isNotEqualTo(oldSet);
  }

  // ------------------------------------------------------------------ agent to coordinator

  @Test
  void theFirstWordArrives() {
    byte[] said = Wire.agentSays(FeatureLevel.LATEST, new Outbound.Open("a", 2, 3, "c", 4));

    assertThat(Wire.coordinatorHearsOpen(said)).isEqualTo(new Open("a", 2, 3, "c"));
  }

  @Test
  void aJoinArrives() {
    MemberConfig member =
        new MemberConfig(
            "g",
            "m",
            "i3",
            "d",
            List.of("i1", "i2"),
            "m:80",
            Map.of("k", "v"),
            new io.baton.agent.internal.protocol.Site("h", "z", 4, "h:5"),
            io.baton.agent.Readiness.READY,
            true,
            true);

    assertHeard(
        new Outbound.Join(6, member, io.baton.agent.Readiness.SYNCING, 7),
        new FromAgent.Join(
            6,
            "g",
            "m",
            "i3",
            "d",
            List.of("i1", "i2"),
            "m:80",
            Map.of("k", "v"),
            new Site("h", "z", 4, "h:5"),
            true,
            true,
            Readiness.SYNCING,
            7,
            true));
  }

  @Test
  void whatFollowsArrives() {
    assertHeard(
        new Outbound.KeepAlive(
            1,
            Map.of(
                "g",
                new io.baton.agent.internal.protocol.MemberProgress(2, 300),
                "h",
                io.baton.agent.internal.protocol.MemberProgress.NONE)),
        new FromAgent.KeepAlive(1, Map.of("g", new Progress(2, 300), "h", new Progress(0, -1))));
    assertHeard(
        new Outbound.Report(
            "g",
            1,
            io.baton.agent.Readiness.UNHEALTHY,
            "ill",
            List.of(new Outbound.SlotEpoch(2, 3)),
            List.of(new Outbound.Lapse(4, 5, io.baton.agent.Cause.RESIGNED, "tired")),
            List.of(new Outbound.SlotEpoch(6, 7)),
            8,
            9,
            false,
            List.of(),
            List.of(),
            List.of()),
        new FromAgent.Report(
            "g",
            1,
            Readiness.UNHEALTHY,
            "ill",
            List.of(new FromAgent.SlotEpoch(2, 3)),
            List.of(new FromAgent.Lapse(4, 5, Cause.RESIGNED, "tired")),
            List.of(new FromAgent.SlotEpoch(6, 7)),
            8,
            9,
            false,
            new FromAgent.Releases(true, List.of(), Map.of())));
    assertHeard(new Outbound.Leave("g", 1), new FromAgent.Leave("g", 1));
    assertHeard(new Outbound.CloseSession(), new FromAgent.Close());
  }

  private static void assertHeard(Outbound said, FromAgent heard) {
    assertThat(Wire.coordinatorHears(Wire.agentSays(FeatureLevel.LATEST, said))).isEqualTo(heard);
  }

  // ------------------------------------------------------------------ coordinator to agent

  @Test
  void anAssignmentArrives() {
    assertHeard(
        new ToAgent.Assignment(
            1,
            2,
            "g",
            3,
            4,
            5,
            6,
            7,
            FailoverPolicy.CoordinatorLoss.HOLD_IF_PEERS_AGREE,
            new ToAgent.PeerLists(PeerList.NONE, PEERS, true),
            List.of(new ToAgent.Order(8, 9, 0, null), new ToAgent.Order(10, 11, 12, Cause.LAPSED)),
            Cause.SUPERSEDED,
            List.of()),
        new Inbound.Assignment(
            1,
            2,
            "g",
            3,
            4,
            6,
            7,
            5,
            CoordinatorLoss.HOLD_IF_PEERS_AGREE,
            new Inbound.Peers(io.baton.agent.internal.protocol.PeerList.NONE, HEARD_PEERS, true),
            List.of(
                new Inbound.Order(8, 9, null),
                new Inbound.Order(10, 11, io.baton.agent.Cause.REVOKED)),
            io.baton.agent.Cause.SUPERSEDED,
            List.of(),
            false));
  }

  @ParameterizedTest
  @EnumSource
  void aGroupsCheckArrives(GroupCheck.Kind kind) {
    List<String> target = kind == GroupCheck.Kind.GRPC ? List.of("h:1", "s") : List.of("t");
    long free = kind == GroupCheck.Kind.DISK ? 1 : 0;
    ToAgent.Assignment said =
        new ToAgent.Assignment(
            1,
            2,
            "g",
            3,
            4,
            5,
            6,
            7,
            FailoverPolicy.CoordinatorLoss.STOP,
            ToAgent.PeerLists.NONE,
            List.of(),
            null,
            List.of(new GroupCheck("c", kind, target, free, 2, 3, 4, 5)));

    assertThat(Wire.agentHears(wire.coordinatorSays(FeatureLevel.LATEST, said)))
        .isInstanceOfSatisfying(
            Inbound.Assignment.class,
            heard ->
                assertThat(heard.checks())
                    .containsExactly(
                        new io.baton.agent.internal.protocol.GroupCheck(
                            "c",
                            io.baton.agent.internal.protocol.GroupCheck.Kind.valueOf(kind.name()),
                            target,
                            free,
                            2,
                            3,
                            4,
                            5)));
  }

  @Test
  void answersAndNewsArrive() {
    assertHeard(
        new ToAgent.Ack(1, 2, 3, List.of(new ToAgent.Coverage("g", 4, 5))),
        new Inbound.Ack(1, 2, 3, List.of(new Inbound.Coverage("g", 4, 5))));
    assertHeard(
        new ToAgent.JoinAnswer(1, 2, 3, "g", new ToAgent.Coverage("g", 4, 5), null),
        new Inbound.JoinAnswer(1, 2, 3, "g", new Inbound.Coverage("g", 4, 5), null));
    assertHeard(
        new ToAgent.JoinAnswer(
            1, 2, 3, "g", null, new Outcome.Rejected(Outcome.Code.ALREADY_EXISTS, "", "no")),
        new Inbound.JoinAnswer(
            1,
            2,
            3,
            "g",
            null,
            new Inbound.JoinRefused(Inbound.JoinRefused.Reason.ALREADY_EXISTS, "no")));
    assertHeard(
        new ToAgent.GroupView(
            1, 2, "g", 3, List.of(new ToAgent.Active(4, 5, "m", "m:80", Map.of("k", "v"), true))),
        new Inbound.GroupView(
            1, 2, "g", 3, List.of(new ActiveMember(4, 5, "m", "m:80", Map.of("k", "v"), true))));
  }

  private void assertHeard(ToAgent said, Inbound heard) {
    assertThat(Wire.agentHears(wire.coordinatorSays(FeatureLevel.LATEST, said))).isEqualTo(heard);
  }

  @Test
  void whoLeadsArrivesHoweverItIsSaid() {
    LeaderHint hint = new LeaderHint(5, "n2", "n2:7000");

    assertThat(Wire.agentHearsHint(wire.coordinatorHints(hint)).address()).isEqualTo("n2:7000");
    assertThat(Wire.agentHears(wire.coordinatorSays(FeatureLevel.LATEST, new ToAgent.Leader(hint))))
        .isEqualTo(new Inbound.Leader(Wire.agentHearsHint(wire.coordinatorHints(hint))));
    assertThat(end(new Refusal.NotLeader(hint)))
        .isInstanceOfSatisfying(
            StreamEnd.NotLeader.class,
            end -> {
              assertThat(end.hint().term()).isEqualTo(5);
              assertThat(end.hint().address()).isEqualTo("n2:7000");
            });
  }

  @Test
  void howToGoOnArrives() {
    assertThat(end(new Refusal.WrongCluster("c"))).isInstanceOf(StreamEnd.Refused.class);
    assertThat(end(new Refusal.Overloaded())).isInstanceOf(StreamEnd.Overloaded.class);
    assertThat(end(new Refusal.ReadOnly())).isInstanceOf(StreamEnd.Broken.class);
    assertThat(end(new Refusal.OutcomeUnknown())).isInstanceOf(StreamEnd.Broken.class);
    assertThat(end(new Refusal.Replaced("newer"))).isInstanceOf(StreamEnd.Broken.class);
  }

  private StreamEnd end(Refusal why) {
    return Wire.agentHearsEnd(wire.coordinatorEnds(why));
  }
}
