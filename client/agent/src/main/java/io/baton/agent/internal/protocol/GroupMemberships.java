package io.baton.agent.internal.protocol;

import io.baton.agent.internal.protocol.LeaseLifecycle.Phase;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The memberships of a member in one group: the current one, and past ones that still have leases to stop or report.
 */
final class GroupMemberships {
  private final List<GroupMembership> past = new ArrayList<>();
  private @Nullable GroupMembership current;

  // ------------------------------------------------------------------ changes

  /**
   * Makes the given membership the current one, and marks its predecessor, if any, as lost.
   */
  void begin(GroupMembership next, long now) {
    GroupMembership before = current;
    if (before != null) {
      before.lose(now);
      past.add(before);
    }
    current = next;
  }

  /**
   * Adds a membership that ended before the agent learned of it.
   */
  void recall(GroupMembership ended) {
    past.add(ended);
  }

  /**
   * Moves the current membership to the past ones if it has ended, and drops finished ones. Returns whether the current membership had ended.
   */
  boolean retire() {
    GroupMembership present = current;
    boolean ended = present != null && present.ended();
    if (present != null && ended) {
      past.add(present);
      current = null;
    }
    past.removeIf(GroupMembership::over);
    return ended;
  }

  void expire(long now) {
    for (GroupMembership membership : past) {
      membership.expire(now);
    }
    GroupMembership present = current;
    if (present != null) {
      present.expire(now);
    }
  }

  // ------------------------------------------------------------------ queries

  @Nullable GroupMembership current() {
    return current;
  }

  List<GroupMembership> past() {
    return past;
  }

  /**
   * Returns all memberships, past ones first. The list is copied only if there are past ones.
   */
  List<GroupMembership> all() {
    GroupMembership present = current;
    if (past.isEmpty()) {
      return present == null ? List.of() : List.of(present);
    }
    List<GroupMembership> all = new ArrayList<>(past);
    if (present != null) {
      all.add(present);
    }
    return all;
  }

  @Nullable GroupMembership of(long joinRevision) {
    for (GroupMembership membership : all()) {
      if (membership.joinRevision() == joinRevision) {
        return membership;
      }
    }
    return null;
  }

  @Nullable GroupMembership holderOf(LeaseLifecycle tenure) {
    for (GroupMembership membership : all()) {
      if (membership.holds(tenure)) {
        return membership;
      }
    }
    return null;
  }

  /**
   * Returns whether every lease has stopped.
   */
  boolean stopped() {
    for (GroupMembership membership : all()) {
      for (LeaseLifecycle tenure : membership.tenures()) {
        if (tenure.phase() != Phase.STOPPED) {
          return false;
        }
      }
    }
    return true;
  }

  /**
   * Returns whether the current membership has a lease that a late reconnection would cost.
   */
  boolean holds() {
    GroupMembership present = current;
    if (present != null) {
      for (LeaseLifecycle tenure : present.tenures()) {
        if (tenure.lives() || tenure.isRenewed()) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Returns whether work of a past membership may still rely on peers' promises.
   */
  boolean mayStillRely() {
    return past.stream().anyMatch(GroupMembership::mayStillRely);
  }
}
