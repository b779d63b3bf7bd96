package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.GroupEvent;
import io.baton.coordinator.state.decision.LeaseTerminations;
import io.baton.coordinator.state.decision.ObsoleteReleases;
import io.baton.coordinator.state.model.Cause;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.Readiness;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes a lease away from a holder that could keep it: because an operator or the spec wants it, or
 * because somebody healthier or more preferred is there. Nobody is counted on as the next holder of
 * two slots: what an operator did not order goes one after the other in a group. And never below
 * min-active: a lease is only taken where somebody can have it, or enough others are active.
 */
public final class LeaseMoves {
  private final GroupRules rules;
  private final Placement placement;

  public LeaseMoves(GroupRules rules) {
    this.rules = rules;
    this.placement = new Placement(rules);
  }

  /** The events of the next move, if any. An operator's switchover precedes automatic moves. */
  public List<Event> next() {
    Event move = withdrawal();
    move = move != null ? move : first(this::surplus);
    if (move != null) {
      return List.of(move);
    }
    List<Event> switchover = first(this::planned);
    return switchover != null ? switchover : Stream.ofNullable(automaticMove()).toList();
  }

  private @Nullable Event automaticMove() {
    int moving = rules.onTheMove();
    if (moving == 0) {
      return first(this::leaving);
    }
    // A graceful release can take hours, and must not delay the failover of another slot.
    return moving == rules.releasing().size() ? first(this::failing) : null;
  }

  /** One at a time, because each withdrawal makes one more member active. */
  private @Nullable Event withdrawal() {
    boolean tooFew =
        !rules.releasing().isEmpty()
            && rules.actives() < rules.spec().minActive()
            && !rules.members().anyoneFit();
    return tooFew ? ObsoleteReleases.withoutSuccessor(rules).findFirst().orElse(null) : null;
  }

  /** Why a lease is taken from a slot, or null. */
  private interface Reason<T> {
    @Nullable T of(Slot slot, Lease lease);
  }

  private <T> @Nullable T first(Reason<T> reason) {
    for (Slot slot : rules.group().slots().values()) {
      Lease lease = slot.lease();
      T move = lease == null || lease.leaving() ? null : reason.of(slot, lease);
      if (move != null) {
        return move;
      }
    }
    return null;
  }

  private @Nullable Event leaving(Slot slot, Lease lease) {
    Member holder = rules.group().holder(lease);
    if (holder == null || lease.pinned()) {
      return failing(slot, lease);
    }
    if (rules.members().mayBeTakenByDrain(holder)) {
      return mayGo(slot) ? evict(lease, holder, Cause.DRAINED) : null;
    }
    if (rules.preference().priority(holder) < 0) {
      return mayGo(slot) ? evict(lease, holder, Cause.SPEC_CHANGED) : null;
    }
    if (holder.readiness() == Readiness.UNHEALTHY) {
      return unhealthy(slot, lease, holder);
    }
    return failback(slot, lease, holder);
  }

  private @Nullable Event failing(Slot slot, Lease lease) {
    Member holder = rules.group().holder(lease);
    return holder != null && holder.readiness() == Readiness.UNHEALTHY
        ? unhealthy(slot, lease, holder)
        : null;
  }

  /** A holder that would lose its lease for ill health anyway is not waited for. */
  private Event evict(Lease lease, Member holder, Cause cause) {
    return holder.readiness() == Readiness.UNHEALTHY && rules.mayMoveForHealth(lease)
        ? LeaseTerminations.revoke(lease, cause, "", "")
        : LeaseTerminations.move(rules.group(), lease, cause, "");
  }

  /** Where there are fewer slots than before, the others have to be enough first. */
  private @Nullable Event surplus(Slot slot, Lease lease) {
    return isSurplus(slot)
            && !lease.pinned()
            && ((!lease.started() && !rules.isRecovering(lease)) || enoughOthers())
        ? LeaseTerminations.move(rules.group(), lease, Cause.SPEC_CHANGED, "")
        : null;
  }

  private boolean isSurplus(Slot slot) {
    return rules.isSurplus(slot.index());
  }

  private @Nullable List<Event> planned(Slot slot, Lease lease) {
    Slot.Planned planned = slot.planned();
    if (planned == null || isSurplus(slot)) {
      return null;
    }
    Member best = placement.bestToSpare(slot.index());
    Member target = planned.to().isEmpty() ? best : rules.group().member(planned.to());
    return best != null && target != null && rules.members().fit(target)
        ? LeaseTerminations.switchover(rules.group(), lease, target, planned.force())
        : null;
  }

  private boolean mayGo(Slot slot) {
    return hasSuccessor(slot) || enoughOthers();
  }

  private boolean enoughOthers() {
    return rules.actives() > rules.spec().minActive();
  }

  /**
   * Whether somebody can have the slot, and the group is not left with fewer actives in the end. A
   * free slot that something holds back needs a candidate, too, where too few are active.
   */
  private boolean hasSuccessor(Slot slot) {
    GroupSpec spec = rules.spec();
    if (spec.mode().growsWithMembers() || isSurplus(slot)) {
      return false;
    }
    int candidates = rules.members().candidates();
    boolean enough = rules.actives() + candidates > spec.minActive();
    long promised = rules.releasing().stream().filter(Lease::goesToAnother).count();
    return candidates > rules.freeSlots() + promised || (candidates > 0 && enough);
  }

  /** Where every member is active nobody takes over: enough others have to be. */
  private @Nullable Event unhealthy(Slot slot, Lease lease, Member holder) {
    boolean better = rules.spec().mode().growsWithMembers() ? enoughOthers() : hasSuccessor(slot);
    if (!better || rules.isRecovering(lease)) {
      return null;
    }
    if (rules.mayMoveForHealth(lease)) {
      return LeaseTerminations.revoke(lease, Cause.UNHEALTHY, "", holder.readinessDetail());
    }
    if (rules.stopsForHealth(lease)) {
      return new GroupEvent.GroupFlapping(lease.group());
    }
    boolean observed = rules.spec().failover().kind() == FailoverPolicy.Kind.OBSERVE;
    return observed && !rules.paused() && slot.withheldRevision() == 0
        ? SlotGrant.withheld(slot, lease.member(), Cause.UNHEALTHY, placement.chooseFreely(slot))
        : null;
  }

  private @Nullable Event failback(Slot slot, Lease lease, Member holder) {
    if (rules.spec().failover().failback() != FailoverPolicy.Failback.PREFERRED
        || !lease.started()
        || lease.ordered()
        || !hasSuccessor(slot)
        || !rules.mayMoveByItself()) {
      return null;
    }
    Member preferred = placement.mostPreferred(slot.index());
    return preferred != null && placement.comparePreference(preferred, holder) < 0
        ? LeaseTerminations.move(rules.group(), lease, Cause.FAILBACK, preferred.id())
        : null;
  }
}
