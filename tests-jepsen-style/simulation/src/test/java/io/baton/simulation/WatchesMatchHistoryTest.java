package io.baton.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.HistoryLane;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.simulation.invariant.ReplicasAgree;
import io.baton.simulation.invariant.WatchesMatchHistory;
import io.baton.simulation.node.SeededHistory;
import io.baton.simulation.node.SimCoordinator;
import io.baton.simulation.node.SimHistory;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class WatchesMatchHistoryTest {
  private static final HistoryEvent ONE = event(1, "g");
  private static final HistoryEvent TWO = event(2, "other");
  private static final HistoryEvent THREE = event(3, "g");

  private final SimHistory history = new SimHistory(List.of());
  private final WatchesMatchHistory invariant = new WatchesMatchHistory(history);

  WatchesMatchHistoryTest() {
    history.append(List.of(ONE, TWO, THREE));
  }

  @Test
  void deliveriesThatMatchTheHistoryAreAccepted() {
    assertThat(invariant.onDelivered("", 1, List.of(event(1, "g"), TWO, THREE), 3)).isZero();
    assertThat(invariant.onDelivered("g", 1, List.of(ONE, THREE), 3)).isEqualTo(1);
    assertThat(invariant.onDelivered("g", 2, List.of(), 2)).isEqualTo(1);
    assertThat(invariant.onDelivered("", 4, List.of(), 3)).isZero();
    invariant.checkAtEnd("a watch", 4, 3);
    assertThat(invariant.violation()).isNull();
  }

  @Test
  void eventThatDiffersFromTheHistoryIsAViolation() {
    invariant.onDelivered("", 1, List.of(event(1, "nonsense")), 1);

    assertThat(invariant.violation())
        .contains("group=nonsense")
        .contains("but the history contains");
  }

  @Test
  void missingEventIsAViolation() {
    invariant.onDelivered("g", 1, List.of(ONE), 3);

    assertThat(invariant.violation()).contains("but the history contains").contains("revision=3");
  }

  @Test
  void eventOfAnotherGroupIsAViolation() {
    invariant.onDelivered("g", 1, List.of(ONE, TWO), 2);

    assertThat(invariant.violation()).contains("received the extra event").contains("revision=2");
  }

  @Test
  void duplicateEventIsAViolation() {
    invariant.onDelivered("", 2, List.of(ONE, TWO), 2);

    assertThat(invariant.violation()).contains("but the history contains").contains("revision=2");
  }

  @Test
  void revisionBeyondTheHistoryIsAViolation() {
    invariant.onDelivered("", 3, List.of(THREE), 4);

    assertThat(invariant.violation()).contains("but the history contains null");
  }

  @Test
  void compactingRetainedEventsIsAViolation() {
    long applied = StateLimits.EVENTS_KEPT + 5L;
    invariant.onCompacted(5, 5, applied);
    assertThat(invariant.violation()).isNull();

    invariant.onCompacted(6, 6, applied);

    assertThat(invariant.violation())
        .contains(
            "COMPACTED up to revision 6, but the history should be compacted up to revision 5");
  }

  @Test
  void compactedResponseForAnAvailableRevisionIsAViolation() {
    invariant.onCompacted(6, 5, StateLimits.EVENTS_KEPT + 5L);

    assertThat(invariant.violation()).contains("a watch at revision 6");
  }

  @Test
  void stalledWatchIsAViolation() {
    invariant.checkAtEnd("the watch of all groups at n1", 3, 3);

    assertThat(invariant.violation())
        .contains("the watch of all groups at n1 is still waiting for revision 3");
  }

  @Test
  void coordinatorWithADifferentHistoryIsAViolation() {
    SimCoordinator coordinator =
        new SimulatedCluster(Scenario.STANDARD, 1, SimulationTrace.OFF).coordinators().get(0);
    ReplicasAgree agreeing = new ReplicasAgree(new SimHistory(SeededHistory.events()));
    ReplicasAgree differing = new ReplicasAgree(history);

    agreeing.checkAtEnd(coordinator, 3);
    differing.checkAtEnd(coordinator, 3);

    assertThat(agreeing.violation()).isNull();
    assertThat(differing.violation()).contains("n1 recorded").contains("group=g,");
  }

  private static HistoryEvent event(long revision, String group) {
    return new HistoryEvent(
        revision,
        0,
        HistoryEvent.Type.GROUP_CHANGED,
        group,
        "",
        0,
        0,
        0,
        null,
        new Actor("past", ""),
        List.of(),
        0,
        Map.of(),
        null,
        HistoryLane.GENERAL);
  }
}
