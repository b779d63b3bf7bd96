package io.baton.health.internal;

import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupReplication;
import io.baton.proto.v1.Replica;
import io.baton.proto.v1.Replication;
import java.util.List;

/** Reads the facts about a replicated group on which its problems and its descriptions rest. */
public final class ReplicaFacts {
  private ReplicaFacts() {}

  /** Returns whether the group maintains an in-sync set. */
  public static boolean isSynchronous(GroupReplication replication) {
    return replication.getMode() == Replication.REPLICATION_SYNCHRONOUS;
  }

  /** Returns the copies of the present members other than the latest primary. */
  public static List<Replica> standbys(GroupReplication replication) {
    return replication.getReplicasList().stream()
        .filter(replica ->
            replica.getPresent() && !replica.getMember().equals(replication.getPrimary()))
        .toList();
  }

  /** Returns how many copies must have a write before it is acknowledged, with the primary's. */
  public static int minInSync(Group group) {
    return (int) Math.max(1, group.getSpec().getMinInSync());
  }
}
