package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.files.internal.fitness.TrackRecord;
import java.util.Collection;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How long a member's start may take. The agent enforces it, and no replicated decision depends on
 * it, so it needs no feature level. A group with replication has plain {@code promote-deadline}.
 *
 * @param noReplacement whether the start should go on after that time, because no other member is
 *     known to do better
 */
public record StartAllowance(long millis, boolean noReplacement) {
  private static final int MAX_DOUBLINGS = 16;

  /** Returns a member's allowance. The members of a group should share the rules, which cache. */
  public static StartAllowance of(GroupRules ofGroup, @Nullable Member member) {
    Group group = ofGroup.group();
    GroupSpec spec = group.info().spec();
    if (member == null || group.replication() != null) {
      return new StartAllowance(spec.promoteMillis(), false);
    }
    long base = Math.max(spec.promoteMillis(), 2 * group.info().operating().startMillis());
    Collection<Integer> held = ofGroup.members().slotsOf(member);
    if (held.isEmpty()) {
      return new StartAllowance(limit(spec, base), false);
    }
    Slot slot = Objects.requireNonNull(group.slots().get(held.iterator().next()));
    GroupRules rules = ofGroup.forSlot(slot);
    boolean nothingKnown =
        spec.promoteMillis() == GroupSpec.DEFAULT.promoteMillis() && !ofGroup.hasEverStarted();
    return new StartAllowance(
        limit(spec, base << failedRounds(rules, member)),
        nothingKnown || !hasReplacement(rules, slot, member));
  }

  /** Returns whether a start of this length would change the group's allowance. */
  public static boolean dependsOn(@Nullable Group group, long startMillis) {
    if (group == null) {
      return false;
    }
    long known = group.info().operating().startMillis();
    return known == 0 || 2 * Math.max(known, startMillis) > group.info().spec().promoteMillis();
  }

  private static long limit(GroupSpec spec, long millis) {
    return Math.max(spec.promoteMillis(), Math.min(TrackRecord.MAX_ALLOWANCE_MILLIS, millis));
  }

  /** Returns how often the holder and every candidate have all failed to start. */
  private static int failedRounds(GroupRules rules, Member holder) {
    if (!holder.startFailed()) {
      return 0;
    }
    int others =
        rules.group().nonSyncingMembers().stream()
            .filter(each -> !each.id().equals(holder.id()) && rules.members().isCandidate(each))
            .mapToInt(StartAllowance::failedStarts)
            .min()
            .orElse(0);
    return Math.min(MAX_DOUBLINGS, Math.min(others, failedStarts(holder)));
  }

  private static int failedStarts(Member member) {
    return member.startFailed() ? Math.max(1, member.record().marks()) : 0;
  }

  private static boolean hasReplacement(GroupRules rules, Slot slot, Member holder) {
    Member former = MoveReturns.formerHolder(rules, slot);
    boolean canReturn = former != null && !former.equals(holder) && !former.record().tried();
    if (canReturn && slot.pendingMove() != null) {
      return true;
    }
    return rules.spec().failover().kind() == FailoverPolicy.Kind.AUTOMATIC
        && !rules.isPaused()
        && !rules.group().info().operating().isFlapping()
        && !rules.spec().mode().hasSlotPerMember()
        && (canReturn
            || rules.group().nonSyncingMembers().stream()
                .filter(each -> !each.id().equals(holder.id()) && !each.record().tried())
                .anyMatch(rules.members()::canTakeOver));
  }
}
