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

  /** Describes the fault of the coordinator with this id. */
  public String describe(String id) {
    return switch (this) {
      case DIVERGED -> id + " is out of service, because its state differs from the majority's";
      case UNREACHABLE -> id + " is not responding to the leader";
      case LAGGING -> id + " responds, but has not caught up with the leader's log";
      case DISPUTED ->
          id
              + " differs in its state from another coordinator, and no majority shows which one is wrong";
    };
  }

  /** Returns what an operator should do about the coordinator with this id. */
  public String remedy(String id) {
    String rejoin = "restart it with an empty data directory, then: baton coordinator rejoin " + id;
    return switch (this) {
      case DIVERGED -> rejoin;
      case UNREACHABLE -> "check its log, and that its Raft port is reachable";
      case LAGGING -> "check its disk and its log; if it stays behind, " + rejoin;
      case DISPUTED -> "run all coordinators with the same version, so that a majority can decide";
    };
  }
}
