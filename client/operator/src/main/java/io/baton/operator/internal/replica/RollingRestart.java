package io.baton.operator.internal.replica;

import io.baton.proto.v1.Member;
import io.baton.proto.v1.Replica;
import io.baton.proto.v1.ReplicaTaskKind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides the order of a rolling restart, from the current roles and the steps that are done. Pure.
 *
 * <p>A replica may need a setting to be at least as high as its primary's, such as PostgreSQL's
 * {@code max_connections}. A raised value must therefore reach the replicas first. They can apply a
 * lowered value only after they have replayed the primary's restart.
 */
public final class RollingRestart {
  /** The phases, in their order. A member is restarted at most once in each. */
  public enum Phase {
    REPLICAS,
    PRIMARY,
    REPLICAS_AGAIN
  }

  /** The restart of one member. */
  public record Step(String member, Phase phase) {}

  private RollingRestart() {}

  /** Returns the next step, or empty if the restart is complete. The group must have a primary. */
  public static Optional<Step> next(ReplicaGroup group, List<Step> done) {
    // Members outside the in-sync set come first, because no write depends on them.
    List<String> replicas =
        group.replicas().stream()
            .filter(member -> canRestart(group, member))
            .sorted(Comparator.comparing(member -> group.copy(member).getInSync()))
            .toList();
    String primary = group.lease().orElseThrow().getMember();
    return replicas.stream()
        .filter(member -> !wasRestarted(member, done))
        .map(member -> new Step(member, Phase.REPLICAS))
        .findFirst()
        .or(() ->
            Optional.of(new Step(primary, Phase.PRIMARY))
                .filter(step -> canRestart(group, primary) && !done.contains(step))
                .filter(step -> !wasRestarted(primary, done) || hasReason(group, primary)))
        .or(() ->
            replicas.stream()
                .filter(member -> hasReason(group, member))
                .map(member -> new Step(member, Phase.REPLICAS_AGAIN))
                .filter(step -> !done.contains(step))
                .findFirst());
  }

  /** Returns the present members that cannot restart. */
  public static List<String> unsupported(ReplicaGroup group) {
    return group.members().stream()
        .map(Member::getId)
        .filter(member -> !canRestart(group, member))
        .toList();
  }

  /**
   * Returns a replica that has yet to apply the primary's log up to an offset. A replica whose
   * replay has stopped may need its restart to continue, so it is not waited for.
   */
  public static Optional<String> replaying(ReplicaGroup group, long offset) {
    return group.replicas().stream()
        .filter(member -> canRestart(group, member))
        .map(group::copy)
        .filter(copy -> copy.getReplayProblem().isEmpty() && appliedOffset(copy) < offset)
        .map(Replica::getMember)
        .findFirst();
  }

  private static long appliedOffset(Replica copy) {
    return copy.getOffset() - (copy.hasAppliedLag() ? copy.getAppliedLag() - copy.getLag() : 0);
  }

  private static boolean canRestart(ReplicaGroup group, String member) {
    return group.supports(member, ReplicaTaskKind.REPLICA_TASK_KIND_RESTART);
  }

  private static boolean wasRestarted(String member, List<Step> done) {
    return done.stream().anyMatch(step -> step.member().equals(member));
  }

  private static boolean hasReason(ReplicaGroup group, String member) {
    return !group.copy(member).getRestartReason().isEmpty();
  }
}
