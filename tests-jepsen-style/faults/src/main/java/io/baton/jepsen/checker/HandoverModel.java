package io.baton.jepsen.checker;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Models how slots pass from one holder to the next, based on the event history. It tracks which
 * lease was lost, which failovers an operator approved, and which handovers continue with another
 * member because the new holder failed before it became active. Not thread-safe.
 */
final class HandoverModel {
  /**
   * The causes for which a lease is taken from its holder so that the slot moves to another member.
   */
  private static final Set<String> TAKEN =
      Set.of(
          "SWITCHOVER",
          "REVOKED",
          "FAILOVER",
          "DRAINED",
          "FAILBACK",
          "REBALANCED",
          "SPEC_CHANGED",
          "HANDOVER_ABORTED",
          "UNHEALTHY");

  private static final Set<String> PLANNED =
      Set.of("SWITCHOVER", "DRAINED", "FAILBACK", "REBALANCED", "SPEC_CHANGED");

  /** A lease whose end has not appeared in the history yet. */
  private record HeldLease(long session, long epoch, boolean started) {}

  /**
   * The lost lease of the last active member, or else of the first member that tried to become
   * active.
   */
  record LostLease(long session, long epoch) {}

  private final Set<SlotName> approved = new HashSet<>();

  /** Slots for which the history shows the last holder's start or grant. */
  private final Set<SlotName> known = new HashSet<>();

  /** Slots that an operator or the policy is moving to a new holder that is not active yet. */
  private final Set<SlotName> inProgress = new HashSet<>();

  private final Map<SlotName, HeldLease> held = new HashMap<>();
  private final Map<SlotName, LostLease> losses = new HashMap<>();

  /** The session that a planned move has stopped, until a holder confirms its start. */
  private final Map<SlotName, Long> movedFrom = new HashMap<>();

  /** Processes an event. For a grant, call this after all queries about that grant. */
  void onEvent(ObservedEvent change) {
    SlotName slot = change.name();
    switch (change.type()) {
      case "FAILOVER_APPROVED" -> approved.add(slot);
      case ObservedEvent.GRANT -> onGrant(change);
      case "LEASE_REVOKED" -> {
        HeldLease lease = held.get(slot);
        if (lease != null && lease.started && PLANNED.contains(change.cause())) {
          movedFrom.put(slot, lease.session);
        }
      }
      case "LEASE_STARTED", "LEASE_CONFIRMED" -> {
        known.add(slot);
        if (!change.details().containsKey("unconfirmed")) {
          inProgress.remove(slot);
          movedFrom.remove(slot);
        }
        losses.remove(slot);
        held.computeIfPresent(slot, (s, lease) -> new HeldLease(lease.session, lease.epoch, true));
      }
      case "LEASE_ENDED" -> onLeaseEnded(slot);
      case "GROUP_REMOVED" -> clear(name -> name.group().equals(change.group()));
      default -> {}
    }
  }

  private void onGrant(ObservedEvent grant) {
    SlotName slot = grant.name();
    held.put(slot, new HeldLease(grant.session(), grant.epoch(), false));
    known.add(slot);
    if (approved.contains(slot) || isTaken(grant)) {
      inProgress.add(slot);
    }
  }

  private void onLeaseEnded(SlotName slot) {
    approved.remove(slot);
    HeldLease lease = held.remove(slot);
    if (lease == null) {
      losses.remove(slot);
    } else if (lease.started) {
      losses.put(slot, new LostLease(lease.session, lease.epoch));
    } else {
      losses.putIfAbsent(slot, new LostLease(lease.session, lease.epoch));
    }
  }

  /** Clears all state. */
  void clear() {
    clear(slot -> true);
  }

  private void clear(Predicate<SlotName> filter) {
    approved.removeIf(filter);
    known.removeIf(filter);
    movedFrom.keySet().removeIf(filter);
    inProgress.removeIf(filter);
    held.keySet().removeIf(filter);
    losses.keySet().removeIf(filter);
  }

  /** Returns whether the previous lease was taken from its holder, rather than lost by it. */
  static boolean isTaken(ObservedEvent grant) {
    return TAKEN.contains(grant.cause());
  }

  /**
   * Returns whether an operator approved granting this slot, which overrides any rule that holds it
   * back.
   */
  private boolean isApproved(ObservedEvent grant) {
    return approved.contains(grant.name());
  }

  /**
   * Returns whether the grant follows an operator's approval or continues a handover in progress.
   */
  boolean isApprovedOrResumed(ObservedEvent grant) {
    return isApproved(grant) || isResumed(grant);
  }

  /** Returns whether the grant continues a handover in progress with another member. */
  boolean isResumed(ObservedEvent grant) {
    return inProgress.contains(grant.name());
  }

  /** Returns whether the grant ends a failed planned move, by returning the slot. */
  boolean isReturn(ObservedEvent grant) {
    return Objects.equals(movedFrom.get(grant.name()), grant.session());
  }

  /** Returns whether the history shows who held the slot before. */
  boolean isKnown(ObservedEvent change) {
    return known.contains(change.name());
  }

  /** Returns the lost lease that this grant replaces, or empty if the history does not show it. */
  Optional<LostLease> loss(ObservedEvent grant) {
    return Optional.ofNullable(losses.get(grant.name()));
  }

  /** Returns the lease that this revocation ends, or empty if the history does not show it. */
  Optional<LostLease> holder(ObservedEvent revocation) {
    return Optional.ofNullable(held.get(revocation.name()))
        .map(lease -> new LostLease(lease.session, lease.epoch));
  }

  /**
   * Returns whether the session that receives the grant already holds another slot of the group.
   */
  boolean holdsAnother(ObservedEvent grant) {
    return held.entrySet().stream()
        .anyMatch(
            lease ->
                lease.getKey().group().equals(grant.group())
                    && lease.getValue().session == grant.session());
  }
}
