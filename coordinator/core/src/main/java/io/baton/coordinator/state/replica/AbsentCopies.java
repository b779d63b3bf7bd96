package io.baton.coordinator.state.replica;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.spec.ReplayRule;

/**
 * Tells for which absent members a primary retains its log, and which can be forgotten.
 *
 * <p>An expired copy keeps its record, which may be the only evidence that an empty copy must not
 * win.
 */
public final class AbsentCopies {
  private AbsentCopies() {}

  /** Returns the key of the delay that runs while the copy's member is absent. */
  public static Entity.Key delayKey(String group, ReplicaRecord copy) {
    return PendingDelay.keyOf(group, PendingDelay.Kind.ABSENCE, copy.joinRevision());
  }

  /** Returns whether the copy's member has been absent for longer than {@code retain-absent}. */
  public static boolean isExpired(ClusterState state, Group group, ReplicaRecord copy) {
    return state.cluster().has(ReplayRule.DATA_BEFORE_POLICY)
        && group.member(copy.member()) == null
        && state.pendingDelay(delayKey(group.info().name(), copy)) == null;
  }

  /**
   * Returns whether a primary runs beside the copy, with the data with which it was chosen.
   * Forgetting the copy then cannot lower the floor, and copies without a lineage stay excluded.
   */
  public static boolean hasOtherPrimary(Group group, String member) {
    ReplicatedData data = group.replication();
    Lease lease = group.lease(0);
    return data != null
        && lease != null
        && lease.started()
        && data.isIntact(lease)
        && !lease.member().equals(member);
  }

  /**
   * Returns whether the record of a copy may be forgotten although no operator has named it. That
   * also needs a present standby of the primary's lineage, or the copy might be the only spare one.
   */
  public static boolean isDispensable(ClusterState state, Group group, ReplicaRecord copy) {
    ReplicatedData data = group.replication();
    return data != null
        && isExpired(state, group, copy)
        && hasOtherPrimary(group, copy.member())
        && !data.inSync().contains(copy.member())
        && data.followers().stream().anyMatch(follower -> group.member(follower) != null);
  }
}
