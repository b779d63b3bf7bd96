package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.Slot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Explains why an unhealthy holder keeps its lease. It decides nothing: it names the rules that
 * {@link LeaseMoves} and {@link SlotReleases} have applied.
 *
 * @param reasons the rules that prevent the failover; never empty
 * @param successor the member that an operator can name, or empty if none is expected to work
 */
public record KeptRole(List<Reason> reasons, String successor) {
  /** A rule that prevents the failover of an unhealthy holder. */
  public enum Rule {
    NO_CANDIDATE,
    CROSS_ZONE,
    TRIED,
    OBSTACLE,
    PAUSED,
    MANUAL,
    OBSERVE,
    FLAPPING,
    COOL_DOWN,
    RECOVERY,
    OTHER_MOVE,
    MIN_ACTIVE
  }

  /**
   * A rule that applies.
   *
   * @param members the standbys that the rule passes over, if it concerns particular ones
   * @param timers the timers, any of which ends the rule
   */
  public record Reason(Rule rule, List<String> members, List<PendingDelay> timers) {}

  /** Returns the explanation, or empty if the holder is not unhealthy or the lease is ending. */
  public static Optional<KeptRole> of(ClusterState state, Group group, Lease lease) {
    Member holder = group.holder(lease);
    if (holder == null || holder.readiness() != MemberReadiness.UNHEALTHY || lease.isLeaving()) {
      return Optional.empty();
    }
    GroupRules all = new GroupRules(state, group);
    return Optional.of(new Search(state, all.forSlot(all.slotOf(lease)), lease).explain());
  }

  private record Search(ClusterState state, GroupRules rules, Lease lease) {
    KeptRole explain() {
      List<Reason> reasons = new ArrayList<>();
      boolean needsSuccessor = !rules.spec().mode().hasSlotPerMember();
      if (needsSuccessor) {
        standbyReason().ifPresent(reasons::add);
      }
      addPolicyReasons(reasons);
      if (reasons.isEmpty()) {
        boolean waits =
            !rules.mayMoveUnhealthy(lease)
                || rules.countMovingSlots() > rules.releasingLeases().size();
        reasons.add(reason(waits ? Rule.OTHER_MOVE : Rule.MIN_ACTIVE));
      }
      Member successor =
          needsSuccessor
              ? new Placement(rules).bestSpareCandidate(lease.slot(), this::mayWork)
              : null;
      return new KeptRole(List.copyOf(reasons), successor == null ? "" : successor.id());
    }

    private Optional<Reason> standbyReason() {
      List<Member> candidates =
          rules.group().nonSyncingMembers().stream().filter(rules.members()::isCandidate).toList();
      if (candidates.isEmpty()) {
        Slot slot = rules.slotOf(lease);
        return Optional.of(
            reason(rules.hasCandidatesOnlyElsewhere(slot) ? Rule.CROSS_ZONE : Rule.NO_CANDIDATE));
      }
      Predicate<Member> worthIt = rules.members().takeover().worthFailingOver(lease);
      if (candidates.stream().anyMatch(worthIt)) {
        return Optional.empty();
      }
      List<Member> tried = candidates.stream().filter(this::isOnlyMarked).toList();
      List<PendingDelay> marks =
          tried.stream()
              .flatMap(each -> timers(PendingDelay.Kind.RETRY, each.session()).stream())
              .toList();
      return Optional.of(
          tried.isEmpty()
              ? new Reason(Rule.OBSTACLE, ids(candidates), List.of())
              : new Reason(Rule.TRIED, ids(tried), marks));
    }

    private void addPolicyReasons(List<Reason> reasons) {
      switch (rules.spec().failover().kind()) {
        case MANUAL -> reasons.add(reason(Rule.MANUAL));
        case OBSERVE -> reasons.add(reason(Rule.OBSERVE));
        case AUTOMATIC -> {}
      }
      if (rules.isPaused()) {
        reasons.add(reason(Rule.PAUSED));
      }
      if (rules.group().info().operating().isFlapping()) {
        reasons.add(reason(Rule.FLAPPING));
      }
      if (rules.isCoolingDown() && !rules.hasCounted(lease)) {
        reasons.add(new Reason(Rule.COOL_DOWN, List.of(), timers(PendingDelay.Kind.COOL_DOWN, 0)));
      }
      if (rules.isRecovering(lease)) {
        List<PendingDelay> recovery = timers(PendingDelay.Kind.RECOVERY, lease.slot());
        reasons.add(new Reason(Rule.RECOVERY, List.of(), recovery));
      }
    }

    private boolean mayWork(Member member) {
      return !rules.members().takeover().hasObstacle(member) || isOnlyMarked(member);
    }

    /** A failed start is an obstacle too, but one that ends with the mark. */
    private boolean isOnlyMarked(Member member) {
      return rules.usesRetries()
          && member.record().tried()
          && member.obstacle() == null
          && !rules.members().takeover().rollouts().hasFailed(member);
    }

    private List<PendingDelay> timers(PendingDelay.Kind kind, long number) {
      PendingDelay timer = state.pendingDelay(PendingDelay.keyOf(lease.group(), kind, number));
      return timer == null ? List.of() : List.of(timer);
    }

    private static Reason reason(Rule rule) {
      return new Reason(rule, List.of(), List.of());
    }

    private static List<String> ids(List<Member> members) {
      return members.stream().map(Member::id).toList();
    }
  }
}
