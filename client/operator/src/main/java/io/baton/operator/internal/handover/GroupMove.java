package io.baton.operator.internal.handover;

import io.baton.health.EventNames;
import io.baton.health.GroupHealth;
import io.baton.health.RuleNames;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Mode;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The slots that a drain has vacated in one group, until their successors work. This class does no
 * I/O and is not thread-safe.
 */
final class GroupMove {
  private final Map<Integer, String> formerHolders = new TreeMap<>();
  private final FailedStarts failedStarts = new FailedStarts();
  private Group group = Group.getDefaultInstance();
  private boolean catchUpTimedOut;

  /** Records that a drained member has given up the slot. */
  void onVacated(int slot, String member) {
    formerHolders.put(slot, member);
  }

  /** Applies an event of the group. */
  void onEvent(Event event) {
    failedStarts.onEvent(event);
    catchUpTimedOut |= event.getType().equals(EventNames.CATCH_UP_TIMED_OUT);
  }

  /** Takes the group's current state, and forgets the slots whose move is complete. */
  void update(Group current) {
    group = current;
    formerHolders.entrySet().removeIf(move -> !isOpen(move.getKey(), move.getValue()));
  }

  Group group() {
    return group;
  }

  boolean isComplete() {
    return formerHolders.isEmpty();
  }

  private boolean isOpen(int slot, String from) {
    if (!group.hasSpec()
        || group.getDeleting()
        || group.getSpec().getMode() == Mode.MODE_ALL_ACTIVE) {
      return false;
    }
    return group.getMovingFromList().contains(from)
        || group.getLeasesList().stream()
            .filter(lease -> lease.getSlot() == slot)
            .findFirst()
            .map(lease -> hasReturned(lease) || !GroupHealth.isWorking(lease))
            .orElseGet(() -> expectsHolder(slot));
  }

  /** A slot can also stay free by intent, because {@code min-active} allows that. */
  private boolean expectsHolder(int slot) {
    boolean delayed =
        group.getHeldBackList().stream()
            .anyMatch(
                held -> held.getSlot() == slot && held.getRule().equals(RuleNames.LOCK_DELAY));
    return !failedStarts.isEmpty()
        || (delayed && group.getCandidates() > 0)
        || (group.hasReplication() && group.getSpec().getMinActive() > 0);
  }

  /** Describes the return of a slot to its drained holder, if one has returned for good. */
  Optional<String> returned() {
    return group.getLeasesList().stream()
        .filter(this::hasReturned)
        .findFirst()
        .map(lease ->
            "the role in %s returned to %s, because %s; for details, run: baton explain %s"
                .formatted(group.getName(), lease.getMember(), returnReason(), group.getName()));
  }

  /** Unless the lease is marked as aborted, the drain takes it again by itself. */
  private boolean hasReturned(Lease lease) {
    return lease.getMember().equals(formerHolders.get(lease.getSlot()))
        && (group.hasReplication() || lease.getHandoverAbortedAtRevision() != 0);
  }

  private String returnReason() {
    if (!failedStarts.isEmpty()) {
      return failedStarts.describeWithRemedy();
    }
    if (catchUpTimedOut) {
      return "no standby caught up within catch-up-deadline";
    }
    return "no standby could take over" + (group.hasReplication() ? " without losing writes" : "");
  }

  /** Returns a line that says what the move is waiting for. */
  String describeWait() {
    String wait =
        group.getLeasesList().stream()
            .filter(lease ->
                formerHolders.containsKey(lease.getSlot()) && !GroupHealth.isWorking(lease))
            .findFirst()
            .map(lease ->
                "waiting for "
                    + lease.getMember()
                    + (lease.getStarted()
                        ? " to confirm its start, after its settle time"
                        : " to start"))
            .orElseGet(() -> GroupHealth.downReason(group));
    return group.getName()
        + ": "
        + wait
        + (failedStarts.isEmpty() ? "" : "; " + failedStarts.describe());
  }
}
