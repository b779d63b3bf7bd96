package io.baton.coordinator.metrics;

import io.baton.coordinator.metrics.HandoverCounters.GroupFailovers;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.GroupInfo;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.policy.CrossZoneWait;
import io.baton.coordinator.state.policy.HolderFault;
import io.baton.coordinator.state.policy.PlacementExplanation;
import io.baton.coordinator.state.policy.TakeoverRules;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.health.GroupHealth;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A snapshot of one group's statistics.
 *
 * @param slots the number of slots that should have an active member: 0 if the group is used only
 *     for jobs, and otherwise at least 1. In an all-active group, only leased slots count, whereas
 *     the CLI and the status page also count the members that could be granted one.
 * @param active the number of slots whose holder has reported that it is active
 * @param faulty the number of those holders that are known not to do the work
 * @param waiting the number of handovers that are waiting for a holder to finish its work
 * @param epoch the highest epoch of the current leases, or 0 if there is no lease
 * @param standbys the number of members that could take over if one active member were lost
 * @param paused whether the group or the whole cluster is paused
 * @param crossZoneWaits the number of slots that wait for an operator to move them to another zone
 */
record GroupStats(
    String name,
    int slots,
    int active,
    int faulty,
    int waiting,
    long epoch,
    int ready,
    int syncing,
    int unhealthy,
    int standbys,
    boolean paused,
    boolean flapping,
    int crossZoneWaits,
    GroupFailovers failovers,
    Optional<IncidentStats> incident,
    Optional<ReplicationStats> replication) {

  /**
   * Computes the statistics of a group, in time proportional to its number of members and slots.
   */
  static GroupStats of(ClusterState state, Group group, GroupFailovers failovers) {
    int held = 0;
    int active = 0;
    int faulty = 0;
    int waiting = 0;
    long epoch = 0;
    for (Slot slot : group.slots().values()) {
      Lease lease = slot.lease();
      if (lease != null) {
        held++;
        active += lease.started() ? 1 : 0;
        faulty += HolderFault.of(lease, group.holder(lease)) == HolderFault.NONE ? 0 : 1;
        waiting += lease.pendingRelease() == null ? 0 : 1;
        epoch = Math.max(epoch, lease.epoch());
      }
    }
    Map<MemberReadiness, Integer> byReadiness = new EnumMap<>(MemberReadiness.class);
    int candidates = 0;
    TakeoverRules takeover = new TakeoverRules(state, group);
    boolean onlyLocks = group.members().values().stream().noneMatch(Member::wantsRole);
    Function<Member, Optional<FailoverRule>> exclusionRule =
        PlacementExplanation.exclusionRules(state, group);
    for (Member member : group.members().values()) {
      byReadiness.merge(member.readiness(), 1, Integer::sum);
      boolean able = onlyLocks || takeover.obstacle(member) == null;
      candidates += able && exclusionRule.apply(member).isEmpty() ? 1 : 0;
    }
    GroupInfo info = group.info();
    GroupMode mode = info.spec().mode();
    return new GroupStats(
        info.name(),
        state.isJobsOnly(group)
            ? 0
            : Math.max(1, mode.hasSlotPerMember() ? held : info.spec().slots()),
        active,
        faulty,
        waiting,
        epoch,
        byReadiness.getOrDefault(MemberReadiness.READY, 0),
        byReadiness.getOrDefault(MemberReadiness.SYNCING, 0),
        byReadiness.getOrDefault(MemberReadiness.UNHEALTHY, 0),
        GroupHealth.standbys(mode.isSharded(), mode.hasSlotPerMember(), held, candidates),
        info.operating().pause() != null || state.cluster().pause() != null,
        info.operating().isFlapping(),
        CrossZoneWait.in(state, group).size(),
        failovers,
        IncidentStats.of(state.incidents(), info.name()),
        ReplicationStats.of(state, group));
  }

  boolean lacksActive() {
    return active == 0 && slots > 0;
  }

  boolean isNotWorking() {
    return active > 0 && faulty == active;
  }

  int members() {
    return ready + syncing + unhealthy;
  }
}
