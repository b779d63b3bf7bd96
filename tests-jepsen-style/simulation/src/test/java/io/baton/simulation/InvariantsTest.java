package io.baton.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Cause;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.HistoryLane;
import io.baton.simulation.fault.FaultSchedule;
import io.baton.simulation.invariant.CallbacksArePaired;
import io.baton.simulation.invariant.CommandsTakeEffectOnce;
import io.baton.simulation.invariant.EpochNeverDecreases;
import io.baton.simulation.invariant.FenceHolds;
import io.baton.simulation.invariant.HealthyMembersKeepLeases;
import io.baton.simulation.invariant.NewestStreamWins;
import io.baton.simulation.invariant.NoEarlyExpiry;
import io.baton.simulation.invariant.NothingAcknowledgedIsLost;
import io.baton.simulation.invariant.RevisionHasNoGaps;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.node.SimCoordinator;
import io.baton.simulation.node.SimSlot;
import io.baton.simulation.platform.SimScheduler;
import io.baton.simulation.tracking.TrueRenewalTimes;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Feeds a violation to each invariant to verify that the invariant can fail. */
final class InvariantsTest {
  private final SimulatedCluster cluster =
      new SimulatedCluster(Scenario.STANDARD, 1, SimulationTrace.OFF);
  private final SimAgent agent = cluster.agents().get(0);
  private final SimAgent otherAgent = cluster.agents().get(1);

  @Test
  void reusedEpochIsAViolation() {
    EpochNeverDecreases invariant = new EpochNeverDecreases();
    invariant.onLeaseGranted(granted(10, 10));
    assertThat(invariant.violation()).isNull();

    invariant.onLeaseGranted(granted(11, 10));

    assertThat(invariant.violation()).contains("epoch 10 was granted after epoch 10");
  }

  @Test
  void eventMissedByAWatcherIsAViolation() {
    RevisionHasNoGaps invariant = new RevisionHasNoGaps();
    long next = invariant.onDelivered(5, List.of(granted(5, 5), granted(6, 6)));
    assertThat(invariant.violation()).isNull();

    invariant.onDelivered(next, List.of(granted(8, 8)));

    assertThat(invariant.violation()).contains("expected revision 7 but received 8");
  }

  @Test
  void readOlderThanAnAcknowledgedRevisionIsAViolation() {
    NothingAcknowledgedIsLost invariant = new NothingAcknowledgedIsLost();
    invariant.onAcknowledged(20);
    invariant.onRead("n1", 20, 20);
    assertThat(invariant.violation()).isNull();

    invariant.onRead("n2", 20, 19);

    assertThat(invariant.violation()).contains("n2 read revision 19");
  }

  @Test
  void callbacksOutOfOrderAreAViolation() {
    CallbacksArePaired twice = new CallbacksArePaired();
    SimSlot slot = new SimSlot("g", 0);
    twice.onActive(agent, slot);
    twice.onActive(agent, new SimSlot("g", 1));
    assertThat(twice.violation()).isNull();
    twice.onActive(agent, slot);
    CallbacksArePaired neverStarted = new CallbacksArePaired();
    neverStarted.onPassive(agent, slot);

    assertThat(twice.violation()).contains("onActive twice");
    assertThat(neverStarted.violation()).contains("without onActive");
  }

  @Test
  void acceptedWriteWithAStaleEpochIsAViolation() {
    FenceHolds invariant = new FenceHolds();
    invariant.onWriteAccepted(new SimSlot("g", 0), 7, agent, agent.process());
    invariant.onWriteAccepted(new SimSlot("g", 1), 6, otherAgent, otherAgent.process());
    assertThat(invariant.violation()).isNull();

    invariant.onWriteAccepted(new SimSlot("g", 0), 6, otherAgent, otherAgent.process());

    assertThat(invariant.violation())
        .contains("accepted a write under epoch 6 after one under epoch 7");
  }

  @Test
  void twoWritersUnderOneEpochAreAViolation() {
    FenceHolds invariant = new FenceHolds();
    invariant.onWriteAccepted(new SimSlot("g", 0), 7, agent, agent.process());

    invariant.onWriteAccepted(new SimSlot("g", 0), 7, otherAgent, otherAgent.process());

    assertThat(invariant.violation()).contains("epoch 7, which belongs to another process");
  }

  @Test
  void commandThatTakesEffectTwiceIsAViolation() {
    CommandsTakeEffectOnce invariant = new CommandsTakeEffectOnce();
    invariant.onEvent(event(5, HistoryEvent.Type.GROUP_CHANGED, "operator-3", null));
    invariant.onEvent(event(6, HistoryEvent.Type.GROUP_CHANGED, "operator-4", null));
    assertThat(invariant.violation()).isNull();

    invariant.onEvent(event(7, HistoryEvent.Type.GROUP_CHANGED, "operator-3", null));

    assertThat(invariant.violation())
        .contains("operator-3 GROUP_CHANGED at revision 5 and again at 7");
  }

  @Test
  void expiryProposedBeforeTheTtlIsAViolation() {
    cluster.run(FaultSchedule.parse("nothing"));
    SimCoordinator leader =
        cluster.coordinators().stream().filter(c -> c.isReady()).findAny().get();
    Session session = leader.state().sessions().iterator().next();
    long spec = Objects.requireNonNull(leader.state().group("group-1")).info().specRevision();
    Command expiry =
        new LeaderCommand.Expire(session.id(), "group-1", session.renewalNumber(), spec, 5_000);
    TrueRenewalTimes renewalTimes = new TrueRenewalTimes(cluster.scheduler());
    NoEarlyExpiry invariant = new NoEarlyExpiry(renewalTimes);
    invariant.onProposal(leader, expiry, leader.state(), 0, cluster);
    assertThat(invariant.violation()).isNull();

    renewalTimes.onSnapshotLoaded(leader, true);
    invariant.onProposal(leader, expiry, leader.state(), 0, cluster);

    assertThat(invariant.violation())
        .contains("expired after 0 ms of lease time, but must wait 3000 ms");
  }

  @Test
  void acceptingAnOlderStreamIsAViolation() {
    NewestStreamWins invariant = new NewestStreamWins();
    SimCoordinator coordinator = cluster.coordinators().get(0);
    invariant.onStreamAccepted(coordinator, coordinator.process(), agent, agent.process(), 5, 2);
    invariant.onStreamAccepted(
        coordinator, coordinator.process(), otherAgent, otherAgent.process(), 5, 1);
    assertThat(invariant.violation()).isNull();

    invariant.onStreamAccepted(coordinator, coordinator.process(), agent, agent.process(), 6, 1);
    assertThat(invariant.violation()).isNull();

    invariant.onStreamAccepted(coordinator, coordinator.process(), agent, agent.process(), 5, 1);

    assertThat(invariant.violation()).contains("stream 1 of m1 after stream 2");
  }

  @Test
  void deactivatingAHealthyMemberWithoutAnOutageIsAViolation() {
    HealthyMembersKeepLeases disabled = new HealthyMembersKeepLeases(false);
    HealthyMembersKeepLeases enabled = new HealthyMembersKeepLeases(true);
    enabled.onBlackout(10 * SimScheduler.SECOND);
    enabled.onPassive(agent, Cause.DEADLINE, 20 * SimScheduler.SECOND);
    disabled.onPassive(agent, Cause.DEADLINE, 60 * SimScheduler.SECOND);
    assertThat(enabled.violation()).isNull();
    assertThat(disabled.violation()).isNull();

    enabled.onPassive(agent, Cause.DEADLINE, 60 * SimScheduler.SECOND);

    assertThat(enabled.violation()).contains("m1 stopped being active (DEADLINE)");
  }

  @Test
  void expiringAHealthyMemberDuringTheGracePeriodIsAViolation() {
    HistoryEvent expiry =
        event(5, HistoryEvent.Type.MEMBER_GONE, "system", ChangeCause.SESSION_EXPIRED);
    HealthyMembersKeepLeases afterGrace = new HealthyMembersKeepLeases(true);
    HealthyMembersKeepLeases withinGrace = new HealthyMembersKeepLeases(true);
    afterGrace.onBlackout(10 * SimScheduler.SECOND);
    withinGrace.onBlackout(10 * SimScheduler.SECOND);

    afterGrace.onEvent(expiry, 15 * SimScheduler.SECOND);
    withinGrace.onEvent(expiry, 11 * SimScheduler.SECOND);

    assertThat(afterGrace.violation()).isNull();
    assertThat(withinGrace.violation()).contains("m1 was expired");
  }

  @Test
  void treatingAnAssignedLeaseAsLostIsAViolation() {
    NewestStreamWins invariant = new NewestStreamWins();
    invariant.onPassive(agent, 7, false);
    assertThat(invariant.violation()).isNull();

    invariant.onPassive(agent, 8, true);

    assertThat(invariant.violation()).contains("m1 treats epoch 8 as lost");
  }

  @Test
  void rejectingACommandThatTookEffectIsAViolation() {
    CommandsTakeEffectOnce invariant = new CommandsTakeEffectOnce();
    Outcome rejection = new Outcome.Rejected(Outcome.Code.CONFLICT, "", "too late");
    invariant.onResponse("operator-3", rejection);
    assertThat(invariant.violation()).isNull();

    invariant.onEvent(event(5, HistoryEvent.Type.GROUP_CHANGED, "operator-3", null));
    invariant.onResponse("operator-3", rejection);

    assertThat(invariant.violation())
        .contains("operator-3 was rejected although its command took effect");
  }

  @Test
  void differentResponseToARetryIsAViolation() {
    CommandsTakeEffectOnce invariant = new CommandsTakeEffectOnce();
    assertThat(invariant.onResponse("operator-3", done(5))).isFalse();
    assertThat(invariant.onResponse("operator-4", done(6))).isFalse();
    assertThat(invariant.onResponse("operator-3", done(5))).isTrue();
    assertThat(invariant.violation()).isNull();

    invariant.onResponse("operator-3", done(7));

    assertThat(invariant.violation())
        .contains("operator-3 received the response")
        .contains("and then");
  }

  private static Outcome done(long revision) {
    return new Outcome.Applied(revision, Outcome.Done.DONE);
  }

  private static HistoryEvent granted(long revision, long epoch) {
    return event(revision, epoch, HistoryEvent.Type.LEASE_GRANTED, "test", null);
  }

  private static HistoryEvent event(
      long revision, HistoryEvent.Type type, String actor, @Nullable ChangeCause cause) {
    return event(revision, 0, type, actor, cause);
  }

  private static HistoryEvent event(
      long revision,
      long epoch,
      HistoryEvent.Type type,
      String actor,
      @Nullable ChangeCause cause) {
    return new HistoryEvent(
        revision,
        0,
        type,
        "group-1",
        "m1",
        0,
        epoch,
        1,
        cause,
        new Actor(actor, ""),
        List.of(),
        0,
        Map.of(),
        null,
        HistoryLane.GENERAL);
  }
}
