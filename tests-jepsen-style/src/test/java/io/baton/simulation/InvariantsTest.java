package io.baton.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Cause;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.HistoryEvent;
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

/**
 * Feeds a violation to each invariant to verify that the invariant can fail.
 */
final class InvariantsTest {
  private final SimulatedCluster world =
      new SimulatedCluster(Scenario.STANDARD, 1, SimulationTrace.OFF);
  private final SimAgent one = world.agents().get(0);
  private final SimAgent other = world.agents().get(1);

  @Test
  void anEpochThatComesAgainIsNoticed() {
    EpochNeverDecreases invariant = new EpochNeverDecreases();
    invariant.granted(granted(10, 10));
    assertThat(invariant.wrong()).isNull();

    invariant.granted(granted(11, 10));

    assertThat(invariant.wrong()).contains("epoch 10 was granted after epoch 10");
  }

  @Test
  void anEventThatAWatcherMissedIsNoticed() {
    RevisionHasNoGaps invariant = new RevisionHasNoGaps();
    long next = invariant.delivered(5, List.of(granted(5, 5), granted(6, 6)));
    assertThat(invariant.wrong()).isNull();

    invariant.delivered(next, List.of(granted(8, 8)));

    assertThat(invariant.wrong()).contains("expected revision 7 but received 8");
  }

  @Test
  void aReadOlderThanAnAnswerIsNoticed() {
    NothingAcknowledgedIsLost invariant = new NothingAcknowledgedIsLost();
    invariant.answered(20);
    invariant.read("n1", 20, 20);
    assertThat(invariant.wrong()).isNull();

    invariant.read("n2", 20, 19);

    assertThat(invariant.wrong()).contains("n2 read revision 19");
  }

  @Test
  void callbacksOutOfOrderAreNoticed() {
    CallbacksArePaired twice = new CallbacksArePaired();
    SimSlot slot = new SimSlot("g", 0);
    twice.started(one, slot);
    twice.started(one, new SimSlot("g", 1));
    assertThat(twice.wrong()).isNull();
    twice.started(one, slot);
    CallbacksArePaired unbegun = new CallbacksArePaired();
    unbegun.ended(one, slot);

    assertThat(twice.wrong()).contains("onActive twice");
    assertThat(unbegun.wrong()).contains("without onActive");
  }

  @Test
  void aWriteBehindTheFenceIsNoticed() {
    FenceHolds invariant = new FenceHolds();
    invariant.accepted(new SimSlot("g", 0), 7, one, one.life());
    invariant.accepted(new SimSlot("g", 1), 6, other, other.life());
    assertThat(invariant.wrong()).isNull();

    invariant.accepted(new SimSlot("g", 0), 6, other, other.life());

    assertThat(invariant.wrong()).contains("m2 wrote under epoch 6 after a write under epoch 7");
  }

  @Test
  void twoWritersUnderOneEpochAreNoticed() {
    FenceHolds invariant = new FenceHolds();
    invariant.accepted(new SimSlot("g", 0), 7, one, one.life());

    invariant.accepted(new SimSlot("g", 0), 7, other, other.life());

    assertThat(invariant.wrong()).contains("epoch 7, which belongs to another process");
  }

  @Test
  void aCommandThatChangesSomethingTwiceIsNoticed() {
    CommandsTakeEffectOnce invariant = new CommandsTakeEffectOnce();
    invariant.happened(event(5, HistoryEvent.Type.GROUP_CHANGED, "operator-3", null));
    invariant.happened(event(6, HistoryEvent.Type.GROUP_CHANGED, "operator-4", null));
    assertThat(invariant.wrong()).isNull();

    invariant.happened(event(7, HistoryEvent.Type.GROUP_CHANGED, "operator-3", null));

    assertThat(invariant.wrong()).contains("operator-3 GROUP_CHANGED at revision 5 and again at 7");
  }

  @Test
  void aVerdictThatComesTooSoonIsNoticed() {
    world.play(FaultSchedule.parse("nothing"));
    SimCoordinator leader = world.coordinators().stream().filter(c -> c.isReady()).findAny().get();
    Session session = leader.state().sessions().iterator().next();
    long spec = Objects.requireNonNull(leader.state().group("group-1")).info().specRevision();
    Command expiry =
        new LeaderCommand.Expire(session.id(), "group-1", session.renewalNumber(), spec, 5_000);
    TrueRenewalTimes notes = new TrueRenewalTimes(world.scheduler());
    NoEarlyExpiry invariant = new NoEarlyExpiry(notes);
    invariant.proposed(leader, expiry, leader.state(), 0, world);
    assertThat(invariant.wrong()).isNull();

    notes.adopted(leader, true);
    invariant.proposed(leader, expiry, leader.state(), 0, world);

    assertThat(invariant.wrong()).contains("expired after 0 ms of lease time, but must wait 3000 ms");
  }

  @Test
  void goingBackToAnOlderStreamIsNoticed() {
    NewestStreamWins invariant = new NewestStreamWins();
    SimCoordinator coordinator = world.coordinators().get(0);
    invariant.welcomed(coordinator, coordinator.life(), one, one.life(), 5, 2);
    invariant.welcomed(coordinator, coordinator.life(), other, other.life(), 5, 1);
    assertThat(invariant.wrong()).isNull();

    invariant.welcomed(coordinator, coordinator.life(), one, one.life(), 6, 1);
    assertThat(invariant.wrong()).isNull();

    invariant.welcomed(coordinator, coordinator.life(), one, one.life(), 5, 1);

    assertThat(invariant.wrong()).contains("stream 1 of m1 after stream 2");
  }

  @Test
  void anEndWithoutAReasonIsNoticedWhereAgentsAreWell() {
    HealthyMembersKeepLeases notPromised = new HealthyMembersKeepLeases(false);
    HealthyMembersKeepLeases promised = new HealthyMembersKeepLeases(true);
    promised.allStruck(10 * SimScheduler.SECOND);
    promised.ended(one, Cause.DEADLINE, 20 * SimScheduler.SECOND);
    notPromised.ended(one, Cause.DEADLINE, 60 * SimScheduler.SECOND);
    assertThat(promised.wrong()).isNull();
    assertThat(notPromised.wrong()).isNull();

    promised.ended(one, Cause.DEADLINE, 60 * SimScheduler.SECOND);

    assertThat(promised.wrong()).contains("m1 stopped being active (DEADLINE)");
  }

  @Test
  void anExpiryIsNoticedWhereAgentsAreWell() {
    HistoryEvent expiry =
        event(
            5,
            HistoryEvent.Type.MEMBER_GONE,
            "system",
            io.baton.coordinator.state.model.Cause.SESSION_EXPIRED);
    HealthyMembersKeepLeases slowToReturn = new HealthyMembersKeepLeases(true);
    HealthyMembersKeepLeases atOnce = new HealthyMembersKeepLeases(true);
    slowToReturn.allStruck(10 * SimScheduler.SECOND);
    atOnce.allStruck(10 * SimScheduler.SECOND);

    slowToReturn.happened(expiry, 15 * SimScheduler.SECOND);
    atOnce.happened(expiry, 11 * SimScheduler.SECOND);

    assertThat(slowToReturn.wrong()).isNull();
    assertThat(atOnce.wrong()).contains("m1 was expired");
  }

  @Test
  void aLeaseThatIsTakenForLostAndStandsIsNoticed() {
    NewestStreamWins invariant = new NewestStreamWins();
    invariant.lost(one, 7, false);
    assertThat(invariant.wrong()).isNull();

    invariant.lost(one, 8, true);

    assertThat(invariant.wrong()).contains("m1 treats epoch 8 as lost");
  }

  @Test
  void aCommandThatWasDoneAndIsRefusedIsNoticed() {
    CommandsTakeEffectOnce invariant = new CommandsTakeEffectOnce();
    Outcome refusal = new Outcome.Rejected(Outcome.Code.CONFLICT, "", "too late");
    invariant.answered("operator-3", refusal);
    assertThat(invariant.wrong()).isNull();

    invariant.happened(event(5, HistoryEvent.Type.GROUP_CHANGED, "operator-3", null));
    invariant.answered("operator-3", refusal);

    assertThat(invariant.wrong()).contains("operator-3 was rejected although its command took effect");
  }

  @Test
  void anotherAnswerToTheSameCommandIsNoticed() {
    CommandsTakeEffectOnce invariant = new CommandsTakeEffectOnce();
    assertThat(invariant.answered("operator-3", done(5))).isFalse();
    assertThat(invariant.answered("operator-4", done(6))).isFalse();
    assertThat(invariant.answered("operator-3", done(5))).isTrue();
    assertThat(invariant.wrong()).isNull();

    invariant.answered("operator-3", done(7));

    assertThat(invariant.wrong()).contains("operator-3 received the response").contains("and then");
  }

  private static Outcome done(long revision) {
    return new Outcome.Applied(revision, Outcome.Done.DONE);
  }

  private static HistoryEvent granted(long revision, long epoch) {
    return event(revision, epoch, HistoryEvent.Type.LEASE_GRANTED, "test", null);
  }

  private static HistoryEvent event(
      long revision,
      HistoryEvent.Type type,
      String actor,
      io.baton.coordinator.state.model.@Nullable Cause cause) {
    return event(revision, 0, type, actor, cause);
  }

  private static HistoryEvent event(
      long revision,
      long epoch,
      HistoryEvent.Type type,
      String actor,
      io.baton.coordinator.state.model.@Nullable Cause cause) {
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
        Map.of());
  }
}
