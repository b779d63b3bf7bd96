package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.spec.ReplayRule;
import java.util.List;
import java.util.Map;

/**
 * Replay rules: what feature levels up to 6 conclude from past failures. {@link Retries} replaces
 * them. They are frozen, because stored logs must replay.
 */
public record Level6FailureRules(ClusterState state, Group group) {
  private static final int CRASH_LOOP_FAILURES = 4;

  /** Returns the key of the delay during which the member's failed start is an obstacle. */
  public static Entity.Key failedStartKey(Member member) {
    return PendingDelay.keyOf(member.group(), PendingDelay.Kind.FAILED_START, member.session());
  }

  /** Returns the key of the delay during which no automatic move tries the member again. */
  public static Entity.Key moveBackoffKey(Member member) {
    return PendingDelay.keyOf(member.group(), PendingDelay.Kind.MOVE_BACKOFF, member.session());
  }

  public boolean isBackingOff(Member member) {
    return member.failedMoves() > 0 && state.pendingDelay(moveBackoffKey(member)) != null;
  }

  public boolean hasRecentFailedStart(Member member) {
    return state.pendingDelay(failedStartKey(member)) != null;
  }

  /**
   * Returns whether the holder fails a check although it has already given up the role once. If the
   * other members have failed to start, the check probably fails everywhere.
   */
  public boolean mayShareItsFailure(Lease lease) {
    Member holder = group.holder(lease);
    return state.cluster().has(ReplayRule.SHARED_CHECK_FAILURES)
        && !group.info().spec().mode().isSharded()
        && group.replication() == null
        && holder != null
        && holder.readiness() == MemberReadiness.UNHEALTHY
        && holder.hasYieldedSinceJoin()
        && !holder.reportsHang();
  }

  /**
   * Removes the candidates that have failed much more often than another. A preferred member that
   * crashes after every start would otherwise get the slot back for ever.
   */
  List<Member> withoutCrashLoops(List<Member> all) {
    if (!state.cluster().has(ReplayRule.CRASH_LOOPS_YIELD)) {
      return all;
    }
    Map<String, Integer> counts = group.info().operating().failures();
    int fewest = all.stream().mapToInt(m -> counts.getOrDefault(m.id(), 0)).min().orElse(0);
    return Placement.excludeUnlessAll(
        all, m -> counts.getOrDefault(m.id(), 0) - fewest >= CRASH_LOOP_FAILURES);
  }
}
