package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.decision.LeaseTerminations;
import io.baton.coordinator.state.model.Cause;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.Readiness;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.spec.FailoverPolicy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which slots of a sharded group may leave their holders, and why: so that slots are evenly shared,
 * or because a holder is to have none at all. Of the latter only so many leave that min-active
 * others go on.
 */
final class SlotReleases {
  private final GroupRules rules;
  private final Set<Long> releasing;
  private final Set<String> leaving;

  SlotReleases(GroupRules rules) {
    this.rules = rules;
    this.releasing = rules.releasing().stream().map(Lease::session).collect(Collectors.toSet());
    this.leaving = leaving();
  }

  boolean allows(Lease lease) {
    return !lease.leaving() && cause(lease) != null;
  }

  /**
   * Whether the lease is revoked at once because of ill health. A drained member that is already
   * releasing slots may fail its checks for that very reason, and is waited for.
   */
  boolean isUrgent(Lease lease) {
    Member holder = holder(lease);
    return holder != null
        && holder.readiness() == Readiness.UNHEALTHY
        && rules.mayMoveForHealth(lease)
        && !(isTakenByDrain(holder, lease) && releasing.contains(holder.session()));
  }

  /** The order to give a slot up to another member, or null: it has to stay. */
  @Nullable Event release(Lease lease, String target) {
    Cause cause = cause(lease);
    Member holder = holder(lease);
    if (cause == null || holder == null) {
      return null;
    }
    if (!isUrgent(lease)) {
      return LeaseTerminations.move(rules.group(), lease, cause, target);
    }
    String seen = cause == Cause.UNHEALTHY ? holder.readinessDetail() : "";
    return LeaseTerminations.revoke(lease, cause, target, seen);
  }

  private @Nullable Cause cause(Lease lease) {
    Member holder = holder(lease);
    if (holder == null) {
      return null;
    }
    boolean leaves = leaving.contains(holder.id());
    if (isTakenByDrain(holder, lease)) {
      return leaves ? Cause.DRAINED : null;
    }
    if (holder.readiness() == Readiness.UNHEALTHY) {
      return leaves && rules.mayMoveForHealth(lease) ? Cause.UNHEALTHY : null;
    }
    return !lease.pinned() && mayBeMoved(holder) && (leaves || !isUnwanted(holder))
        ? Cause.REBALANCED
        : null;
  }

  private boolean isTakenByDrain(Member holder, Lease lease) {
    return !lease.pinned() && waitsForDrain(holder);
  }

  /** An unhealthy member does not wait for its turn behind another member's graceful release. */
  private boolean waitsForDrain(Member member) {
    boolean failsOver =
        member.readiness() == Readiness.UNHEALTHY
            && !releasing.isEmpty()
            && !releasing.contains(member.session());
    return !failsOver && rules.members().mayBeTakenByDrain(member);
  }

  /** A holder whose membership has ended is about to lose its leases by other rules. */
  private @Nullable Member holder(Lease lease) {
    return rules.group().holder(lease);
  }

  /** Who has fallen behind is no candidate for more, and keeps what it has. */
  private boolean mayBeMoved(Member holder) {
    return holder.readiness() == Readiness.READY
        && rules.members().excluded(holder) != FailoverRule.LAGS
        && !rules.members().drained(holder)
        && rules.mayMoveByItself();
  }

  private boolean isUnwanted(Member holder) {
    return rules.preference().priority(holder) < 0;
  }

  /** Whether its holder would lose it for want of health, were the flap budget not used up. */
  boolean stopsGroup(Slot slot) {
    Lease lease = slot.lease();
    return lease != null && isUnhealthyAndLeaving(lease) && rules.stopsForHealth(lease);
  }

  /** Whether its holder would lose it for want of health, were failover not only observed. */
  boolean isToBeWithheld(Slot slot) {
    Lease lease = slot.lease();
    return lease != null
        && observes()
        && slot.withheldRevision() == 0
        && isUnhealthyAndLeaving(lease);
  }

  /** As long as no drain may take it. */
  private boolean isUnhealthyAndLeaving(Lease lease) {
    Member holder = lease.leaving() || rules.isRecovering(lease) ? null : holder(lease);
    return holder != null
        && holder.readiness() == Readiness.UNHEALTHY
        && leaving.contains(holder.id())
        && !isTakenByDrain(holder, lease);
  }

  private boolean observes() {
    return rules.spec().failover().kind() == FailoverPolicy.Kind.OBSERVE && !rules.paused();
  }

  /**
   * Who may give up all its slots, as long as enough others go on to share them: of the drained one
   * after the other, and they come first; then who has begun. Who has been told to give up the last
   * one shares nothing any more; nor does an unhealthy member that has nothing, though it gets what
   * is free where there is no better.
   */
  private Set<String> leaving() {
    Map<Long, Lease> kept = kept();
    Set<Long> givingUp = sessionsWith(Lease::leaving);
    Set<Long> movable = sessionsWith(lease -> !lease.pinned());
    List<String> drained = new ArrayList<>();
    List<String> begun = new ArrayList<>();
    List<String> others = new ArrayList<>();
    boolean anyoneFit = rules.members().anyoneFit();
    int spare = -rules.spec().minActive();
    for (Member member : rules.group().members().values()) {
      Lease lease = kept.get(member.session());
      spare += lease != null || rules.members().fit(member) ? 1 : 0;
      boolean isMovable = movable.contains(member.session());
      if (isMovable && waitsForDrain(member)) {
        // Once all its slots are being released it is not counted above, so it needs no spare.
        spare += drained.isEmpty() && lease == null && releasing.contains(member.session()) ? 1 : 0;
        drained.add(member.id());
      } else if (lease != null && mayLeave(member, lease, anyoneFit, isMovable)) {
        boolean goesOn = rules.hasCounted(lease) || givingUp.contains(member.session());
        (goesOn ? begun : others).add(member.id());
      }
    }
    return Stream.of(drained.stream().limit(1), begun.stream(), others.stream())
        .flatMap(who -> who)
        .limit(Math.max(0, spare))
        .collect(Collectors.toSet());
  }

  /** One lease of each session that was not told to give it up: the oldest. */
  private Map<Long, Lease> kept() {
    Map<Long, Lease> kept = new HashMap<>();
    for (Slot slot : rules.group().slots().values()) {
      Lease lease = slot.lease();
      if (lease != null && !lease.leaving()) {
        kept.merge(lease.session(), lease, (one, two) -> one.epoch() < two.epoch() ? one : two);
      }
    }
    return kept;
  }

  /** Whether it is to have no slots at all, as things are, and may begin to give them up now. */
  private boolean mayLeave(Member member, Lease kept, boolean anyoneFit, boolean isMovable) {
    if (member.readiness() == Readiness.UNHEALTHY) {
      return anyoneFit
          && (rules.mayMoveForHealth(kept) || rules.stopsForHealth(kept) || observes());
    }
    return isMovable && isUnwanted(member) && mayBeMoved(member);
  }

  /** The sessions that hold at least one such lease. */
  private Set<Long> sessionsWith(Predicate<Lease> which) {
    return rules.group().leases().filter(which).map(Lease::session).collect(Collectors.toSet());
  }
}
