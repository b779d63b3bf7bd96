package io.baton.operator.internal.replica;

import io.baton.health.ReplicationHealth;
import io.baton.proto.v1.Replica;
import io.baton.proto.v1.ReplicaTaskKind;
import java.util.Optional;

/** Finds the reasons to refuse a restart or a reclone before it begins. Pure. */
public final class TaskHarm {
  private TaskHarm() {}

  /** Returns the task's name, such as "restart". */
  public static String name(ReplicaTaskKind kind) {
    return kind == ReplicaTaskKind.REPLICA_TASK_KIND_RECLONE ? "reclone" : "restart";
  }

  /** Says why the member cannot carry out the task, if it cannot. */
  public static Optional<String> unsupported(
      ReplicaGroup group, String member, ReplicaTaskKind kind) {
    if (group.supports(member, kind)) {
      return Optional.empty();
    }
    return Optional.of(
        group.copy(member).getMember().isEmpty()
            ? member + " has not reported a copy of the data"
            : "the agent or the recipe of " + member + " does not support a " + name(kind));
  }

  /**
   * Says why writes would wait while a replica is down, if they would. A replica that confirms no
   * writes now is harmless, so a broken one can be repaired even while writes are blocked.
   */
  public static Optional<String> blockedWrites(ReplicaGroup group, String member) {
    Replica copy = group.copy(member);
    int required = ReplicationHealth.minInSync(group.group());
    if (group.isPrimary(member) || !copy.getInSync() || !copy.getFollowing()) {
      return Optional.empty();
    }
    long remaining =
        1
            + group.replicas().stream()
                .filter(other -> !other.equals(member) && canConfirm(group, other))
                .count();
    return remaining >= required
        ? Optional.empty()
        : Optional.of(
            "writes would wait while %s is down, because min-in-sync is %d and only %d %s in sync"
                .formatted(
                    member, required, remaining, remaining == 1 ? "other copy is" : "others are"));
  }

  /** A replica outside the set can take a place at once if only the set's size keeps it out. */
  private static boolean canConfirm(ReplicaGroup group, String member) {
    Replica copy = group.copy(member);
    return copy.getFollowing()
        && (copy.getInSync()
            || (group.isReady(member) && ReplicationHealth.isInSyncSetFull(group.group())));
  }
}
