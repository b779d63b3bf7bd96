package io.baton.coordinator.state.move;

import static io.baton.coordinator.state.model.HistoryEvent.Type.GROUP_DELETED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.LEASE_ENDED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.LEASE_GRANTED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.LEASE_RELEASE_REQUESTED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.LEASE_RESUMED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.LEASE_REVOKED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.OBSTACLE_CHANGED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.READINESS_CHANGED;
import static io.baton.coordinator.state.model.HistoryEvent.Type.SWITCHOVER_PLANNED;

import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.move.Move.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Divides the events of one group into moves, and finds the outcomes that the events show. */
final class MoveHistory {
  /** The events that show that a holder is giving up its lease, or has lost it. */
  static final Set<HistoryEvent.Type> LEAVING =
      Set.of(LEASE_RELEASE_REQUESTED, LEASE_REVOKED, LEASE_ENDED);

  private static final Set<HistoryEvent.Type> WITHOUT_SLOT =
      Set.of(GROUP_DELETED, READINESS_CHANGED, OBSTACLE_CHANGED);

  private MoveHistory() {}

  /**
   * Returns the moves in the order of their beginnings within each slot. A slot has one move at a
   * time, and one without an outcome has the status {@code WAITING}.
   *
   * @param begins selects the events that may begin a move
   * @param needsSuccessor false if a move is complete when its lease has ended
   */
  static List<Move> of(
      List<HistoryEvent> events, Predicate<HistoryEvent> begins, boolean needsSuccessor) {
    List<Move> moves = new ArrayList<>();
    Map<Integer, Move> open = new TreeMap<>();
    for (HistoryEvent event : events) {
      if (!open.containsKey(event.slot()) && begins.test(event)) {
        open.put(
            event.slot(),
            new Move(
                event.group(), event.slot(), event.member(), new ArrayList<>(), Status.WAITING));
      }
      for (int slot :
          WITHOUT_SLOT.contains(event.type())
              ? List.copyOf(open.keySet())
              : List.of(event.slot())) {
        Move move = open.get(slot);
        if (move != null && (move.events().isEmpty() || belongsTo(move, event))) {
          Move next = apply(move, event, needsSuccessor);
          if (next.status().isOutcome()) {
            moves.add(next);
            open.remove(slot);
          }
        }
      }
    }
    moves.addAll(open.values());
    return moves;
  }

  private static boolean isPlanned(Move move) {
    return !move.events().isEmpty() && move.events().getLast().type() == SWITCHOVER_PLANNED;
  }

  private static boolean belongsTo(Move move, HistoryEvent event) {
    return switch (event.type()) {
      case GROUP_DELETED, LEASE_RELEASE_REQUESTED, LEASE_REVOKED, LEASE_ENDED, LEASE_GRANTED ->
          true;
      case SWITCHOVER_PLANNED, SWITCHOVER_DROPPED -> isPlanned(move);
      case LEASE_RELEASE_OVERDUE, LEASE_RELEASE_STALLED, CATCH_UP_TIMED_OUT, LEASE_RESUMED -> true;
      case LEASE_RELEASE_ABORTED -> !isPlanned(move) && event.epoch() == move.fromEpoch();
      case LEASE_STARTED, LEASE_CONFIRMED -> event.epoch() != move.fromEpoch();
      case READINESS_CHANGED, OBSTACLE_CHANGED ->
          move.eventsOf(LEASE_GRANTED).anyMatch(each -> each.member().equals(event.member()));
      default -> false;
    };
  }

  private static Move apply(Move move, HistoryEvent event, boolean needsSuccessor) {
    boolean planned = isPlanned(move);
    move.events().add(event);
    return switch (event.type()) {
      case GROUP_DELETED -> move.with(Status.FAILED);
      case LEASE_RELEASE_ABORTED -> move.with(Status.ABORTED);
      case SWITCHOVER_DROPPED ->
          move.with(event.cause() == ChangeCause.SWITCHOVER ? Status.SUPERSEDED : Status.DROPPED);
      case LEASE_STARTED, LEASE_CONFIRMED, LEASE_RESUMED ->
          showsWork(move, event) ? move.endedAt(event.member()) : move;
      case LEASE_ENDED ->
          planned ? move.with(Status.SUPERSEDED) : needsSuccessor ? move : move.endedAt("");
      default -> planned && !beginsPlan(move, event) ? move.with(Status.SUPERSEDED) : move;
    };
  }

  /** A start does not count if its member is already stopping, as after an exit of its program. */
  private static boolean showsWork(Move move, HistoryEvent start) {
    return !start.details().containsKey("unconfirmed")
        && (start.type() == LEASE_RESUMED
            || move.events().stream()
                .noneMatch(each -> each.epoch() == start.epoch() && LEAVING.contains(each.type())));
  }

  private static boolean beginsPlan(Move move, HistoryEvent event) {
    String target = move.events().getFirst().details().get("target");
    return LEAVING.contains(event.type())
        && event.cause() == ChangeCause.SWITCHOVER
        && (target == null || target.equals(event.details().get("target")));
  }
}
