package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.ReplicaRecord;

/** Tells for which absent members a primary still retains its log. */
public final class AbsentCopies {
  private AbsentCopies() {}

  /** Returns the key of the delay that runs while the copy's member is absent. */
  public static Entity.Key delayKey(String group, ReplicaRecord copy) {
    return PendingDelay.keyOf(group, PendingDelay.Kind.ABSENCE, copy.joinRevision());
  }

  /** Returns whether the copy's member has been absent for longer than {@code retain-absent}. */
  public static boolean isExpired(ClusterState state, Group group, ReplicaRecord copy) {
    return state.cluster().putsDataFirst()
        && group.member(copy.member()) == null
        && state.pendingDelay(delayKey(group.info().name(), copy)) == null;
  }
}
