package io.baton.cli;

import io.baton.proto.v1.Event;
import io.baton.proto.v1.GetDrainResponse;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Move;
import io.baton.proto.v1.MoveOutcome;
import io.baton.proto.v1.MovePhase;
import java.util.List;

/** Moves as a coordinator reports them. The first event is one of the former holder. */
final class SampleMoves {
  private SampleMoves() {}

  static Move.Builder ended(MoveOutcome outcome, Event... events) {
    return of(events).setOutcome(outcome).setLastEvent(events[events.length - 1]);
  }

  static Move.Builder succeeded(Event... events) {
    return of(events).setOutcome(MoveOutcome.MOVE_OUTCOME_SUCCEEDED);
  }

  static Move.Builder in(MovePhase phase, Event... events) {
    return of(events).setPhase(phase);
  }

  /** Returns a move whose holder still has the lease. */
  static Move.Builder holding(Lease lease) {
    return Move.newBuilder()
        .setGroup(lease.getGroup())
        .setFrom(lease.getMember())
        .setLease(lease)
        .setPhase(
            lease.hasRelease() ? MovePhase.MOVE_PHASE_RELEASING : MovePhase.MOVE_PHASE_WAITING);
  }

  static GetDrainResponse remaining(Move.Builder... moves) {
    GetDrainResponse.Builder drain = GetDrainResponse.newBuilder();
    List.of(moves).forEach(drain::addRemaining);
    return drain.build();
  }

  static GetDrainResponse completed(Move.Builder move) {
    return GetDrainResponse.newBuilder().addCompleted(move).build();
  }

  private static Move.Builder of(Event... events) {
    Event first = events[0];
    Move.Builder move = Move.newBuilder().addAllEvents(List.of(events));
    move.setId(first.getRevision()).setGroup(first.getGroup()).setSlot(first.getSlot());
    move.setFrom(first.getMember()).setFromEpoch(first.getEpoch());
    for (Event event : List.of(events).reversed()) {
      switch (event.getType()) {
        case "LEASE_RELEASE_REQUESTED", "LEASE_REVOKED" ->
            move.setBegunAtMillis(event.getAtMillis());
        case "LEASE_ENDED" -> move.setFreedAtMillis(event.getAtMillis());
        default -> {}
      }
    }
    for (Event event : events) {
      switch (event.getType()) {
        case "LEASE_GRANTED" -> move.setTo(event.getMember()).setEpoch(event.getEpoch());
        case "LEASE_STARTED" -> move.setActiveAtMillis(event.getAtMillis());
        default -> {}
      }
    }
    return move;
  }
}
