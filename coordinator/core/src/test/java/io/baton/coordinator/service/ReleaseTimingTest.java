package io.baton.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.service.session.ToAgent;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.HandoverSelector;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the timing of graceful releases, as seen by the agents and the leader. The TTL is 5 s. */
final class ReleaseTimingTest {
  private final Cluster cluster = new Cluster(3);
  private final Agent holder = member("m");
  private final Agent next = member("n");
  private final long epoch = cluster.requireLease().epoch();

  private Agent member(String id) {
    Agent agent = cluster.agent(id);
    agent.handlesReleaseRequests = true;
    agent.join(Cluster.GROUP, id);
    cluster.commit();
    return agent;
  }

  private void setDeadline(long millis) {
    cluster.accept(
        new GroupCommand.UpdateGroup(
            Cluster.GROUP, GroupSpec.DEFAULT.withTimes(5_000, 30_000, millis), 0));
  }

  private void requestRelease(long deadlineMillis) {
    setDeadline(deadlineMillis);
    holder.started(epoch);
    cluster.commit();
    cluster.accept(new OperatorCommand.Switchover(Cluster.GROUP, 0, "", "n", 0));
  }

  private ToAgent.LeaseInstruction order() {
    return holder.stream.last(ToAgent.Assignment.class).leases().get(0);
  }

  @Test
  void aReportedFailureIsRecordedWithItsForcedStop() {
    holder.connection.received(
        report(
            new FromAgent.Releases(
                true, List.of(), Map.of(new FromAgent.SlotEpoch(0, epoch), "killed"))));
    cluster.commit();

    assertThat(cluster.history(HistoryEvent.Type.LEASE_REVOKED).get(0).cause())
        .isEqualTo(ChangeCause.SERVICE_FAILED);
    assertThat(cluster.history(HistoryEvent.Type.LEASE_ENDED).get(0).details())
        .containsEntry("stop", "forced")
        .containsEntry("stop_detail", "killed");
  }

  /** Returns a report that the service has failed and stopped. */
  private FromAgent.Report report(FromAgent.Releases releases) {
    return new FromAgent.Report(
        Cluster.GROUP,
        holder.joinRevision(),
        MemberReadiness.READY,
        "",
        List.of(),
        List.of(new FromAgent.Lapse(0, epoch, ChangeCause.SERVICE_FAILED, "")),
        List.of(new FromAgent.SlotEpoch(0, epoch)),
        0,
        0,
        false,
        releases,
        null,
        null,
        Set.of(),
        null,
        0,
        null,
        null);
  }

  /** A membership that began below feature level 3 has no record of the agent's support. */
  @Test
  void aReportEnablesReleaseRequestsIfTheJoinHasNot() {
    Agent late = cluster.member("late");
    Group group = cluster.leader().state().requireGroup(Cluster.GROUP);
    assertThat(group.member("late").handlesReleaseRequests()).isFalse();

    late.handlesReleaseRequests = true;
    late.report(List.of(), List.of());
    cluster.commit();

    assertThat(group.member("late").handlesReleaseRequests()).isTrue();
  }

  @Test
  void theLeaseOutlastsManyTtlsAndMovesInTheRoundOfTheStop() {
    requestRelease(300_000);
    assertThat(order().releaseCause()).isEqualTo(ChangeCause.SWITCHOVER);
    cluster.run(60_000, holder, next);
    assertThat(order().revokedRevision()).isZero();
    assertThat(next.stream.last(ToAgent.GroupView.class).active()).isEmpty();

    holder.stopped(epoch);
    cluster.commitOne();

    assertThat(cluster.holder()).isEqualTo("n");
  }

  @Test
  void aHolderThatDiesIsReplacedAfterOneTtlEvenIfTheHandoverIsForcedMeanwhile() {
    requestRelease(300_000);
    cluster.run(1_010, holder, next);
    cluster.run(4_000, next);
    cluster.accept(
        new OperatorCommand.ForceHandover(new HandoverSelector.OfSlot(Cluster.GROUP, 0)));
    cluster.run(950, next);
    assertThat(cluster.holder()).isEqualTo("m");
    cluster.run(200, next);
    assertThat(cluster.holder()).isEqualTo("n");
  }

  @Test
  void aChangedDeadlineCountsFromTheRequest() {
    requestRelease(8_000);
    cluster.run(6_000, holder, next);
    setDeadline(12_000);
    cluster.run(5_900, holder, next);
    assertThat(order().overdue()).isNull();
    cluster.run(200, holder, next);
    assertThat(order().overdue()).isEqualTo(ToAgent.Overdue.STOP);
  }

  @Test
  void theLeaseOutlastsTheDeadlineUntilTheHolderReportsItsStop() {
    requestRelease(8_000);
    cluster.run(60_000, holder, next);
    assertThat(cluster.requireLease().isRevoked()).isFalse();
    assertThat(cluster.history(HistoryEvent.Type.LEASE_RELEASE_STALLED)).hasSize(1);

    holder.stopped(epoch);
    cluster.commitOne();

    assertThat(cluster.holder()).isEqualTo("n");
  }

  @Test
  void anAgentThatInterruptsOnlyForARevocationIsRevokedAtTheDeadline() {
    holder.obeysOverdue = false;
    holder.connect(cluster.leader());
    requestRelease(8_000);

    cluster.run(8_200, holder, next);

    assertThat(order().revokedRevision()).isPositive();
    assertThat(order().releaseRevision()).as("tells the holder to stop at once").isPositive();
  }

  @Test
  void aNewLeaderKeepsTheDeadlineAlsoAcrossAnInstalledSnapshot() {
    requestRelease(10_000);
    cluster.run(6_000, holder, next);
    MemoryCoordinator second = cluster.servers.get(1);
    cluster.install(cluster.leader(), second);
    cluster.elect(second);
    holder.connect(second);
    next.connect(second);
    cluster.run(3_900, holder, next);

    assertThat(
            holder
                .stream
                .last(ToAgent.CompleteSet.class)
                .assignments()
                .get(0)
                .leases()
                .get(0)
                .releaseRevision())
        .isPositive();
    assertThat(cluster.requireLease().pendingRelease().isOverdue()).isFalse();
    cluster.run(300, holder, next);
    assertThat(cluster.requireLease().pendingRelease().isOverdue()).isTrue();
  }

  @Test
  void aFollowerKnowsTheRemainingTime() {
    requestRelease(10_000);
    cluster.run(4_000, holder, next);
    RecordedReply<Long> remaining = new RecordedReply<>();
    Entity.Key key = PendingDelay.keyOf(Cluster.GROUP, PendingDelay.Kind.RELEASE, 0);

    cluster
        .servers
        .get(1)
        .node
        .read(
            false,
            view -> view.remainingMillis(Objects.requireNonNull(view.state().pendingDelay(key))),
            remaining);

    assertThat(remaining.answer()).isBetween(5_900L, 6_100L);
  }

  @Test
  void anAbortRemovesTheRequestFromTheAssignment() {
    requestRelease(10_000);
    cluster.accept(
        new OperatorCommand.AbortHandover(new HandoverSelector.OfSlot(Cluster.GROUP, 0)));
    cluster.run(15_000, holder, next);

    assertThat(order())
        .isEqualTo(new ToAgent.LeaseInstruction(0, epoch, 0, null, 0, null, 0, null));
    assertThat(next.stream.last(ToAgent.GroupView.class).active()).hasSize(1);
  }
}
