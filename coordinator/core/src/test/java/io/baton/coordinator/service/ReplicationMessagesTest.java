package io.baton.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.service.session.ToAgent;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.replica.InSyncSet;
import io.baton.coordinator.state.replica.ReplicaDetails;
import io.baton.coordinator.state.replica.ReplicaReport;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests replicated data through the agents' streams and the leader's timers. */
final class ReplicationMessagesTest {
  private final Cluster cluster = new Cluster(3);
  private final Agent primary = member("m");
  private final Agent standby = member("n");
  private final long epoch = cluster.requireLease().epoch();
  private long sequence;

  private Agent member(String id) {
    Agent agent = cluster.agent(id);
    agent.join(Cluster.GROUP, id);
    cluster.commit();
    return agent;
  }

  private void enableReplication() {
    cluster.accept(
        new GroupCommand.UpdateGroup(
            Cluster.GROUP,
            GroupSpec.DEFAULT.withSettings(Map.of(GroupSetting.REPLICATION, 2L)),
            0));
    primary.started(epoch);
    keepAlive(primary, 10, 0);
    keepAlive(standby, 5, 0);
  }

  private void keepAlive(Agent agent, long offset, long request) {
    ReplicaReport report =
        new ReplicaReport(++sequence, agent.id, offset, epoch, request, 0, 0, Map.of(), true, null);
    agent.connection.received(
        new FromAgent.KeepAlive(++agent.keepalive, Map.of(), Map.of(Cluster.GROUP, report)));
    cluster.commit();
  }

  private void reportStop() {
    primary.connection.received(
        new FromAgent.Report(
            Cluster.GROUP,
            primary.joinRevision(),
            MemberReadiness.READY,
            "",
            List.of(),
            List.of(),
            List.of(new FromAgent.SlotEpoch(0, epoch)),
            0,
            0,
            false,
            FromAgent.Releases.NONE,
            new ReplicaReport(++sequence, "m", 20, epoch, 0, epoch, 20, Map.of(), false, null),
            new InSyncSet(epoch, 1, Map.of(), 0),
            Set.of(),
            null,
            0,
            null,
            null));
    cluster.commit();
  }

  /** Stops the primary at offset 20 for a switchover, and returns the position request. */
  private long beginSwitchover() {
    enableReplication();
    keepAlive(standby, 10, 0);
    cluster.accept(new OperatorCommand.Switchover(Cluster.GROUP, 0, "", "n", 0));
    reportStop();
    long request = view(standby).positionRequest();
    keepAlive(primary, 20, request);
    keepAlive(standby, 19, request);
    return request;
  }

  private static ToAgent.Replication view(Agent agent) {
    return Objects.requireNonNull(agent.stream.last(ToAgent.Assignment.class).replication());
  }

  @Test
  void nothingAboutReplicasIsLoggedForAGroupWithoutReplication() {
    keepAlive(standby, 10, 0);
    reportStop();
    assertThat(cluster.proposed(AgentCommand.ReportReplica.class)).isZero();
    assertThat(cluster.proposed(AgentCommand.ProposeInSync.class)).isZero();
  }

  @Test
  void theMembersLearnOfThePrimaryAndItsFollowers() {
    enableReplication();
    assertThat(view(standby).primary()).extracting(ToAgent.Active::address).isEqualTo("m:80");
    assertThat(view(primary).dataIds()).containsOnlyKeys("m", "n");
    assertThat(view(primary).followers()).isEmpty();
    keepAlive(standby, 10, 0);
    assertThat(view(primary).followers()).containsExactly("n");
  }

  @Test
  void aPositionInAKeepaliveCompletesASwitchover() {
    long request = beginSwitchover();
    assertThat(view(standby).primary()).isNull();
    assertThat(cluster.history(HistoryEvent.Type.LEASE_GRANTED)).hasSize(1);
    keepAlive(standby, 20, request);
    assertThat(cluster.holder()).isEqualTo("n");
    assertThat(view(primary).primary()).as("nobody follows before the start").isNull();
  }

  @Test
  void aMemberThatJoinsAgainLearnsThatItsDetachmentIsCommitted() {
    enableReplication();
    reportDetachment(standby);
    cluster.run(10_000, primary);
    Agent returned = member("n");

    reportDetachment(returned);

    assertThat(cluster.history(HistoryEvent.Type.MEMBER_GONE)).hasSize(1);
    assertThat(view(returned).details().detachedForEpoch()).isEqualTo(epoch);
  }

  private void reportDetachment(Agent agent) {
    ReplicaDetails details =
        new ReplicaDetails(
            OptionalLong.empty(), "", "", "", true, epoch, epoch, List.of(), 0, "", null);
    ReplicaReport report =
        new ReplicaReport(++sequence, agent.id, 5, 0, 0, 0, 0, Map.of(), false, details);
    agent.connection.received(
        new FromAgent.KeepAlive(++agent.keepalive, Map.of(), Map.of(Cluster.GROUP, report)));
    cluster.commit();
  }

  @Test
  void aNewLeaderEndsTheWaitForAStalledTarget() {
    beginSwitchover();
    cluster.run(1_000, primary, standby);
    MemoryCoordinator second = cluster.servers.get(1);
    cluster.install(cluster.leader(), second);
    cluster.elect(second);
    primary.connect(second);
    standby.connect(second);
    cluster.run(1_500, primary, standby);
    assertThat(cluster.history(HistoryEvent.Type.CATCH_UP_TIMED_OUT)).isEmpty();
    cluster.run(1_000, primary, standby);
    assertThat(cluster.history(HistoryEvent.Type.CATCH_UP_TIMED_OUT)).hasSize(1);
    assertThat(cluster.holder()).isEqualTo("m");
  }
}
