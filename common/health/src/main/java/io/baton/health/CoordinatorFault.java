package io.baton.health;

import io.baton.proto.v1.Coordinator;
import java.util.Optional;

/** What the other coordinators have found to be wrong with a coordinator, most severe first. */
public enum CoordinatorFault {
  /** A majority of all voters agrees on another state. */
  DIVERGED,
  /** The leader gets no response. */
  UNREACHABLE,
  /** The coordinator responds to the leader, but does not store its entries. */
  LAGGING,
  /** The states differ, and no majority shows which one is wrong. */
  DISPUTED;

  /** Returns the coordinator's most severe fault, or empty if none is known. */
  public static Optional<CoordinatorFault> of(Coordinator coordinator) {
    if (coordinator.getDiverged()) {
      return Optional.of(DIVERGED);
    }
    if (coordinator.getRaftRole().equals("UNREACHABLE")) {
      return Optional.of(UNREACHABLE);
    }
    if (coordinator.getLagging()) {
      return Optional.of(LAGGING);
    }
    return coordinator.getStateMismatch() ? Optional.of(DISPUTED) : Optional.empty();
  }

  /** Returns whether a fault keeps the coordinator from helping to commit entries. */
  public static boolean excludesFromQuorum(Coordinator coordinator) {
    return of(coordinator).filter(fault -> fault != DISPUTED).isPresent();
  }
}
