package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.Obstacle;
import io.baton.coordinator.state.model.PlannedMove;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.spec.ReplayRule;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The one answer to whether a member is expected to do the work. Readiness cannot tell, because a
 * standby has not tried. A member with an {@link Obstacle} stays a candidate, since a doubtful
 * holder is better than none, but no working holder is stopped for it.
 */
public final class TakeoverRules {
  private final ClusterState state;
  private final Group group;
  private final RolloutRules rollouts;
  private @Nullable Set<Long> workingSessions;

  public TakeoverRules(ClusterState state, Group group) {
    this.state = state;
    this.group = group;
    this.rollouts = new RolloutRules(state, group);
  }

  public RolloutRules rollouts() {
    return rollouts;
  }

  /** Returns whether failback and rebalancing must not try the member yet. */
  boolean isBackingOff(Member member) {
    return member.record().tried() || level6().isBackingOff(member);
  }

  /** Returns whether a sharded group stops only one slot at a time for the member. */
  boolean isDoubted(Member member) {
    return member.record().tried() || member.record().failedMove() || member.failedMoves() > 0;
  }

  Level6FailureRules level6() {
    return new Level6FailureRules(state, group);
  }

  /** Returns whether the member's work hangs. Below feature level 6, it is merely unhealthy. */
  public boolean hangs(@Nullable Member member) {
    return member != null && member.reportsHang() && state.cluster().has(ReplayRule.HUNG_MEMBERS);
  }

  /** Returns the members for which a failover may stop the unhealthy holder of this lease. */
  Predicate<Member> worthFailingOver(Lease lease) {
    if (Retries.applyTo(state, group) && !hangs(group.holder(lease))) {
      return worthStopping(lease).and(member -> !member.record().tried());
    }
    return level6().mayShareItsFailure(lease)
        ? member -> !hasFailedToStart(member)
        : member -> true;
  }

  /** Returns the member's obstacle, or null. It is always null below feature level 5. */
  public @Nullable Obstacle obstacle(Member member) {
    if (rollouts.hasFailed(member)) {
      return new Obstacle(
          Obstacle.Kind.ROLLOUT_FAILED,
          "its rollout " + rollouts.idOf(member) + " has not passed its trial");
    }
    Obstacle reported = member.obstacle();
    return (reported == null || !member.wantsRole()) && hasFailedToStart(member)
        ? new Obstacle(Obstacle.Kind.CANNOT_START, "it failed to start when it last got the role")
        : reported;
  }

  boolean hasObstacle(Member member) {
    return obstacle(member) != null;
  }

  /** A member of a sharded group that serves other slots can evidently start. */
  private boolean hasFailedToStart(Member member) {
    return member.startFailed()
        && (member.record().tried() || level6().hasRecentFailedStart(member))
        && !workingSessions().contains(member.session());
  }

  /** The result is cached, because one decision may ask for each of thousands of slots. */
  private Set<Long> workingSessions() {
    if (workingSessions == null) {
      workingSessions =
          group.leases().filter(Lease::works).map(Lease::session).collect(Collectors.toSet());
    }
    return workingSessions;
  }

  /** Returns the members for which a planned move may stop the holder of this lease. */
  public Predicate<Member> worthStopping(Lease lease) {
    Member holder = group.holder(lease);
    return holder != null && !holder.wantsRole() ? member -> true : member -> !hasObstacle(member);
  }

  /** Returns whether anything depends on the confirmation of this lease's start. */
  public boolean needsConfirmation(Lease lease) {
    Member holder = group.holder(lease);
    return Objects.requireNonNull(group.slots().get(lease.slot())).pendingMove() != null
        || (holder != null && rollouts.isUnproven(holder))
        || followsFailedWork(lease, holder);
  }

  /** The status can tell a crash loop from a service that works only by these confirmations. */
  private boolean followsFailedWork(Lease lease, @Nullable Member holder) {
    Slot.Handover previous = Objects.requireNonNull(group.slots().get(lease.slot())).handover();
    return state.cluster().has(ReplayRule.CONFIRMED_RESTARTS)
        && group.replication() == null
        && !group.info().spec().mode().isSharded()
        && ((holder != null && holder.startFailed())
            || (previous != null && previous.cause().isFailureOfWork()));
  }

  /** Returns whether a confirmation is on its way, for which automatic planned moves wait. */
  boolean isAboutToConfirm(Lease lease) {
    Member holder = lease.unconfirmed() ? group.holder(lease) : null;
    return holder != null && holder.wantsRole() && holder.readiness() != MemberReadiness.UNHEALTHY;
  }

  /** Returns whether the session holds the slot as the successor in an unfinished planned move. */
  public boolean isProvisional(int slot, long session) {
    PlannedMove move = Objects.requireNonNull(group.slots().get(slot)).pendingMove();
    return move != null && move.session() != session;
  }
}
