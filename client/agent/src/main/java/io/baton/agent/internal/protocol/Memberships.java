package io.baton.agent.internal.protocol;

import io.baton.agent.internal.protocol.Tenure.Phase;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A member's stays in its group: the present one, and past ones of which something goes on. */
final class Memberships {
  private final List<Membership> past = new ArrayList<>();
  private @Nullable Membership current;

  // ------------------------------------------------------------------ changes

  /** The present one is lost, if there is one. */
  void begin(Membership next, long now) {
    Membership before = current;
    if (before != null) {
      before.lose(now);
      past.add(before);
    }
    current = next;
  }

  /** One that ended before the agent knew of it. */
  void recall(Membership ended) {
    past.add(ended);
  }

  /** Forgets what is over; returns whether the present one has ended. */
  boolean retire() {
    Membership present = current;
    boolean ended = present != null && present.ended();
    if (present != null && ended) {
      past.add(present);
      current = null;
    }
    past.removeIf(Membership::over);
    return ended;
  }

  void expire(long now) {
    for (Membership membership : past) {
      membership.expire(now);
    }
    Membership present = current;
    if (present != null) {
      present.expire(now);
    }
  }

  // ------------------------------------------------------------------ looks

  @Nullable Membership current() {
    return current;
  }

  List<Membership> past() {
    return past;
  }

  /** Past ones first. A copy only where there are any. */
  List<Membership> all() {
    Membership present = current;
    if (past.isEmpty()) {
      return present == null ? List.of() : List.of(present);
    }
    List<Membership> all = new ArrayList<>(past);
    if (present != null) {
      all.add(present);
    }
    return all;
  }

  @Nullable Membership of(long joinRevision) {
    for (Membership membership : all()) {
      if (membership.joinRevision() == joinRevision) {
        return membership;
      }
    }
    return null;
  }

  @Nullable Membership holderOf(Tenure tenure) {
    for (Membership membership : all()) {
      if (membership.holds(tenure)) {
        return membership;
      }
    }
    return null;
  }

  /** Whether all that was active has stopped. */
  boolean stopped() {
    for (Membership membership : all()) {
      for (Tenure tenure : membership.tenures()) {
        if (tenure.phase() != Phase.STOPPED) {
          return false;
        }
      }
    }
    return true;
  }

  /** Whether there is anything that a late reconnection would cost. */
  boolean holds() {
    Membership present = current;
    if (present != null) {
      for (Tenure tenure : present.tenures()) {
        if (tenure.lives() || tenure.isRenewed()) {
          return true;
        }
      }
    }
    return false;
  }

  /** Whether something of a past one may still rely on other members. */
  boolean mayStillRely() {
    return past.stream().anyMatch(Membership::mayStillRely);
  }
}
