package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.Rollout;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.ReplayRule;
import io.baton.files.internal.MetadataKeys;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the rollout IDs of a group's members. A standby cannot show that a new release works,
 * so each new ID gets one planned move as its trial. Until it passes, its standbys fail their
 * readiness probes, and the orchestrator keeps the old members. Groups with replication ignore the
 * IDs.
 */
public final class RolloutRules {
  private final ClusterState state;
  private final Group group;

  public RolloutRules(ClusterState state, Group group) {
    this.state = state;
    this.group = group;
  }

  /** Returns the member's rollout ID, or an empty string if it has none that counts. */
  public String idOf(@Nullable Member member) {
    return member != null
            && state.cluster().has(ReplayRule.WORKING_SUCCESSORS)
            && group.replication() == null
        ? member.metadata().getOrDefault(MetadataKeys.ROLLOUT, "")
        : "";
  }

  /** Returns the stored state of the member's ID, or null if there is none. */
  public Rollout.@Nullable State recordedState(Member member) {
    String id = idOf(member);
    for (Rollout rollout : group.info().operating().rollouts()) {
      if (rollout.id().equals(id)) {
        return rollout.state();
      }
    }
    return null;
  }

  /** Returns the members whose state can still change. */
  public Stream<Member> membersNotPassed() {
    return group.membersWithRolloutId().stream().filter(this::isNotRecordedAsPassed);
  }

  private boolean isNotRecordedAsPassed(Member member) {
    return !idOf(member).isEmpty() && recordedState(member) != Rollout.State.PASSED;
  }

  /** Returns whether the member has an ID under which no member has worked yet. */
  boolean isUnproven(Member member) {
    return isNotRecordedAsPassed(member)
        && holders(Lease::works)
            .noneMatch(holder -> holder.wantsRole() && haveSameId(member, holder));
  }

  /** Returns whether the member's ID is due a trial. */
  public boolean isUntried(Member member) {
    return isUnproven(member) && recordedState(member) == null;
  }

  /** A trial that was aborted, or whose member has gone, is not repeated either. */
  boolean hasFailed(Member member) {
    return isUnproven(member)
        && (recordedState(member) == Rollout.State.FAILED || wasInterrupted(member));
  }

  /** Returns whether the trial of the member's ID has ended without a verdict. */
  public boolean wasInterrupted(Member member) {
    return recordedState(member) == Rollout.State.PENDING && !isOnTrial(member);
  }

  private boolean isOnTrial(Member member) {
    return Stream.concat(
            holders(lease -> true),
            group.slots().values().stream().map(slot -> group.member(slot.target())))
        .anyMatch(other -> haveSameId(member, other));
  }

  /** Returns the state to publish, or null if the member has no ID or cannot get a trial. */
  public Rollout.@Nullable State stateOf(Member member) {
    if (!isUnproven(member)) {
      return idOf(member).isEmpty() ? null : Rollout.State.PASSED;
    }
    if (hasFailed(member)) {
      return Rollout.State.FAILED;
    }
    return recordedState(member) != null || canGetTrial(member) ? Rollout.State.PENDING : null;
  }

  /**
   * Returns the state for operators. It is null for an ID that has passed, if another has served in
   * its place since, because nothing then shows that it still works.
   */
  public Rollout.@Nullable State verdictOn(Member member) {
    return hasOutdatedPass(member) ? null : stateOf(member);
  }

  private boolean hasOutdatedPass(Member member) {
    return state.cluster().has(ReplayRule.ROLLOUTS_PER_DEPLOYMENT)
        && recordedState(member) == Rollout.State.PASSED
        && !servedLast(member)
        && holders(lease -> true).noneMatch(holder -> haveSameId(member, holder));
  }

  /**
   * Returns whether a member that has just joined begins a new deployment of a recorded ID. A
   * restart with the same ID does not, or it would take the role back in the middle of a rollout.
   * Nor does a new name revive a failed ID, because orchestrators keep replacing broken members.
   *
   * @param before the previous process with this member ID, or null if none is known
   */
  public boolean isRedeployed(Member member, @Nullable Member before) {
    Rollout.State recorded = recordedState(member);
    if (recorded == null
        || !state.cluster().has(ReplayRule.ROLLOUTS_PER_DEPLOYMENT)
        || haveSameId(member, before)) {
      return false;
    }
    boolean first =
        group.membersWithRolloutId().stream().filter(other -> haveSameId(member, other)).count()
            == 1;
    return recorded == Rollout.State.PASSED
        ? hasOutdatedPass(member) && (first || before != null)
        : first && before != null && !isOnTrial(member);
  }

  private boolean canGetTrial(Member member) {
    GroupRules rules = new GroupRules(state, group);
    boolean roleIsUsed =
        group.hasLeases()
            ? holders(lease -> true).anyMatch(Member::wantsRole)
            : !state.isJobsOnly(group);
    return roleIsUsed
        && rules.spec().failover().kind() == FailoverPolicy.Kind.AUTOMATIC
        && !rules.isPaused()
        && !rules.members().isDrained(member)
        && rules.preference().priority(member) >= 0
        && rules.forEachZone().stream().anyMatch(zone -> zone.members().isInAllowedZone(member));
  }

  /** Returns whether the member has the ID of the latest confirmed start. */
  boolean servedLast(Member member) {
    String last = null;
    for (Rollout rollout : group.info().operating().rollouts()) {
      last = rollout.state() == Rollout.State.PASSED ? rollout.id() : last;
    }
    return last != null && last.equals(idOf(member));
  }

  private boolean haveSameId(Member member, @Nullable Member other) {
    return idOf(member).equals(idOf(other));
  }

  private Stream<Member> holders(Predicate<Lease> selected) {
    return group.leases().filter(selected).map(group::holder).filter(Objects::nonNull);
  }
}
