package io.baton.health;

import io.baton.health.internal.ReplicaFacts;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupReplication;
import io.baton.proto.v1.Replica;
import java.util.List;
import java.util.Optional;

/**
 * The rules by which the admin client, the CLI and the status page assess a group's replicated
 * data. They find nothing in a group without replication.
 */
public final class ReplicationHealth {
  private ReplicationHealth() {}

  /** Returns whether the group maintains an in-sync set. */
  public static boolean isSynchronous(GroupReplication replication) {
    return ReplicaFacts.isSynchronous(replication);
  }

  /** Returns the copies of the present members other than the latest primary. */
  public static List<Replica> standbys(GroupReplication replication) {
    return ReplicaFacts.standbys(replication);
  }

  /** Returns the members of the in-sync set, including the primary and absent members. */
  public static List<String> inSync(GroupReplication replication) {
    return replication.getReplicasList().stream()
        .filter(Replica::getInSync)
        .map(Replica::getMember)
        .toList();
  }

  /** Returns how many copies must have a write before it is acknowledged, with the primary's. */
  public static int minInSync(Group group) {
    return ReplicaFacts.minInSync(group);
  }

  /** Returns whether {@code max-in-sync} keeps further standbys out of the in-sync set. */
  public static boolean isInSyncSetFull(Group group) {
    return group.getSpec().hasMaxInSync()
        && inSync(group.getReplication()).size() >= group.getSpec().getMaxInSync();
  }

  /** Says what a free slot is waiting for, if the replicated data is the reason. */
  public static Optional<String> waitReason(GroupReplication replication) {
    List<String> inSync = inSync(replication);
    if (!inSync.isEmpty()
        && replication.getReplicasList().stream()
            .noneMatch(replica -> replica.getInSync() && replica.getPresent())) {
      return Optional.of(
          "waiting for "
              + String.join(" or ", inSync)
              + " to return, because no other member is known to have every acknowledged write");
    }
    return catchUp(replication, "");
  }

  /**
   * Describes a planned handover's wait for a successor to reach the final offset, if there is one.
   *
   * @param target the requested successor, or an empty string for any
   */
  public static Optional<String> catchUp(GroupReplication replication, String target) {
    List<Replica> successors =
        standbys(replication).stream()
            .filter(replica -> target.isEmpty() || replica.getMember().equals(target))
            .toList();
    if (!replication.hasFinalOffset()
        || successors.stream().anyMatch(replica -> replica.hasLag() && replica.getLag() == 0)) {
      return Optional.empty();
    }
    List<String> positions =
        successors.stream()
            .map(replica -> replica.getMember() + " is at " + replica.getOffset())
            .toList();
    return Optional.of(
        "waiting for "
            + (target.isEmpty() ? "a standby" : target)
            + " to catch up to offset "
            + replication.getFinalOffset()
            + (positions.isEmpty() ? "" : " (" + String.join(", ", positions) + ")"));
  }
}
