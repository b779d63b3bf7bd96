package io.baton.health;

import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupReplication;
import io.baton.proto.v1.Replica;
import java.util.List;
import java.util.OptionalLong;

/**
 * What a group's {@link ReplicationProblem}s depend on. A caller that has no gRPC message builds it
 * directly.
 *
 * @param active whether the group has an active member
 * @param primary the id of the latest primary
 */
public record ReplicationFacts(
    String group,
    boolean active,
    boolean synchronous,
    int minInSync,
    String primary,
    List<Copy> copies) {

  /** One member's copy of the data. The components mean the same as in {@link Replica}. */
  public record Copy(
      String member,
      boolean present,
      boolean expired,
      boolean inSync,
      boolean following,
      OptionalLong lag,
      OptionalLong appliedLag,
      String replayProblem,
      String warning,
      String restartReason) {}

  /** Returns the facts of a group as the gRPC API reports it. */
  public static ReplicationFacts of(Group group) {
    GroupReplication replication = group.getReplication();
    return new ReplicationFacts(
        group.getName(),
        !GroupHealth.activeLeases(group).isEmpty(),
        ReplicationHealth.isSynchronous(replication),
        ReplicationHealth.minInSync(group),
        replication.getPrimary(),
        replication.getReplicasList().stream().map(ReplicationFacts::copy).toList());
  }

  private static Copy copy(Replica replica) {
    return new Copy(
        replica.getMember(),
        replica.getPresent(),
        replica.getExpired(),
        replica.getInSync(),
        replica.getFollowing(),
        replica.hasLag() ? OptionalLong.of(replica.getLag()) : OptionalLong.empty(),
        replica.hasAppliedLag() ? OptionalLong.of(replica.getAppliedLag()) : OptionalLong.empty(),
        replica.getReplayProblem(),
        replica.getWarning(),
        replica.getRestartReason());
  }

  /** Returns the copies of the present members other than the latest primary. */
  public List<Copy> standbys() {
    return copies.stream().filter(copy -> copy.present() && !isPrimary(copy)).toList();
  }

  /** Returns the copies of the absent members for which the primary still retains its log. */
  public List<Copy> retained() {
    return copies.stream()
        .filter(copy -> !copy.present() && !copy.expired() && !isPrimary(copy))
        .toList();
  }

  private boolean isPrimary(Copy copy) {
    return copy.member().equals(primary);
  }
}
