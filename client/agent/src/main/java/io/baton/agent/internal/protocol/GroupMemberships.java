package io.baton.agent.internal.protocol;

import io.baton.agent.internal.protocol.LeaseLifecycle.Phase;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A member's stays in its group: the present one, and past ones of which something goes on. */
final class GroupMemberships {
  private final List<GroupMembership> past = new ArrayList<>();
  private @Nullable GroupMembership current;

  // ------------------------------------------------------------------ changes

  /** The present one is lost, if there is one. */
  void begin(GroupMembership next, long now) {
    GroupMembership before = current;
    if (before != null) {
      before.lose(now);
      past.add(before);
    }
    current = next;
  }

  /** One that ended before the agent knew of it. */
  void recall(GroupMembership ended) {
    past.add(ended);
  }

  /** Forgets what is over; returns whether the present one has ended. */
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

  // ------------------------------------------------------------------ looks

  @Nullable GroupMembership current() {
    return current;
  }

  List<GroupMembership> past() {
    return past;
  }

  /** Past ones first. A copy only where there are any. */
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

  /** Whether all that was active has stopped. */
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

  /** Whether there is anything that a late reconnection would cost. */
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

  /** Whether something of a past one may still rely on other members. */
  boolean mayStillRely() {
    return past.stream().anyMatch(GroupMembership::mayStillRely);
  }
}
