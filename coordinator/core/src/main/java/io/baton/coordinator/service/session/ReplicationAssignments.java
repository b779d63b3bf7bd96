package io.baton.coordinator.service.session;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.replica.AbsentCopies;
import io.baton.coordinator.state.replica.HolderActivity;
import io.baton.coordinator.state.replica.ReplicaDetails;
import io.baton.coordinator.state.replica.ReplicatedData;
import io.baton.coordinator.state.replica.SyncRanks;
import io.baton.coordinator.state.spec.Deadlines;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.ReplicationMode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Builds what a member is told about its group's replicated data. Pure. */
final class ReplicationAssignments {
  private ReplicationAssignments() {}

  /**
   * Returns null if the group has no replication.
   *
   * @param member the recipient, or null if its membership has ended
   */
  static ToAgent.@Nullable Replication of(
      ClusterState state, Group group, @Nullable Member member) {
    ReplicatedData data = group.replication();
    if (data == null) {
      return null;
    }
    Map<String, String> dataIds = new TreeMap<>();
    data.replicas().values().stream()
        .filter(copy -> copy.hasData() && !AbsentCopies.isExpired(state, group, copy))
        .forEach(copy -> dataIds.put(copy.member(), copy.inSyncId()));
    if (member != null) {
      // An agent compares its own entry with its service's data ID, and only returns the others.
      dataIds.replace(member.id(), data.replica(member.id()).dataId());
    }
    GroupSpec spec = group.info().spec();
    ReplicaDetails own =
        member == null ? ReplicaDetails.NONE : data.replica(member.id()).reportOf(member).details();
    return new ToAgent.Replication(
        ReplicationMode.of(spec) == ReplicationMode.SYNCHRONOUS,
        data.succession().positionRequest(),
        data.inSync(),
        dataIds,
        spec.setting(GroupSetting.SYNC_TIMEOUT),
        primary(group, data, own.detaches()),
        group.leases().anyMatch(data::hasBegun) ? data.followers() : List.of(),
        new ToAgent.ReplicationDetails(
            data.lineages().latest().epoch(),
            own.detachedForEpoch(),
            member == null ? 0 : data.replica(member.id()).evidence().nextSourceEpoch(),
            (int) spec.setting(GroupSetting.MIN_IN_SYNC),
            (int) spec.setting(GroupSetting.MAX_IN_SYNC),
            needsRanks(group, member) ? SyncRanks.of(state, group, data) : Map.of(),
            member == null ? null : data.replica(member.id()).pendingTask(member),
            availability(group, data, member)));
  }

  private static ToAgent.Availability availability(
      Group group, ReplicatedData data, @Nullable Member member) {
    GroupSpec spec = group.info().spec();
    Lease lease = group.lease(0);
    boolean holds = lease != null && member != null && lease.session() == member.session();
    return new ToAgent.Availability(
        data.replicas().keySet().stream()
            .map(group::member)
            .filter(Objects::nonNull)
            .filter(data::isBuilding)
            .map(Member::id)
            .toList(),
        lease != null && holds ? HolderActivity.awaitedPreparation(group, lease) : 0,
        Deadlines.of(spec) == Deadlines.PROGRESS,
        spec.setting(GroupSetting.STALL_TIMEOUT),
        spec.setting(GroupSetting.LAST_STANDBY_TIMEOUT));
  }

  private static boolean needsRanks(Group group, @Nullable Member member) {
    return member != null
        && SyncRanks.applyTo(group)
        && group.leases().anyMatch(lease -> lease.session() == member.session());
  }

  /**
   * Returns the member to follow. Following a holder that has lost its data would wipe the
   * replicas.
   */
  private static ToAgent.@Nullable Active primary(
      Group group, ReplicatedData data, boolean followsEarly) {
    Lease lease = group.lease(0);
    Member holder = lease == null ? null : group.holder(lease);
    if (lease == null || holder == null || !data.isIntact(lease)) {
      return null;
    }
    return lease.started() || (followsEarly && data.lineages().get(lease.epoch()).exact())
        ? new ToAgent.Active(
            0, lease.epoch(), holder.id(), holder.address(), holder.metadata(), lease.started())
        : null;
  }
}
