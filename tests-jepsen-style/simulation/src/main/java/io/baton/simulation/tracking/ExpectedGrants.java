package io.baton.simulation.tracking;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.GroupInfo;
import io.baton.coordinator.state.model.HomeZone;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.replica.FinalPosition;
import io.baton.coordinator.state.replica.ReplicaRecord;
import io.baton.coordinator.state.replica.ReplicatedData;
import io.baton.coordinator.state.spec.CrossZoneFailover;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.Preference;
import io.baton.coordinator.state.spec.ReplicationMode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Determines which grants the rules in docs/reference/failover-rules.md definitely require at the
 * end of a run, when every delay must have passed. It is independent of the production code. A
 * result of false means only that the grant is not known to be required.
 */
public final class ExpectedGrants {
  private ExpectedGrants() {}

  /** Returns whether this free slot must be granted to some member. */
  public static boolean slot(ClusterState state, Group group, Slot slot) {
    if (isHeldBack(state, group.info(), slot)) {
      return false;
    }
    return group.members().values().stream()
        .filter(m -> isCandidate(state, group, m) && isInReach(state, group.info().spec(), slot, m))
        .anyMatch(m -> !isBehindWaitingTarget(state, group, slot, m));
  }

  /**
   * Returns whether a target in another zone has more than the member, but less than a third copy.
   * The manual lets an asynchronous group wait for an operator then.
   */
  private static boolean isBehindWaitingTarget(
      ClusterState state, Group group, Slot slot, Member member) {
    GroupSpec spec = group.info().spec();
    ReplicatedData data = group.replication();
    Member target = group.member(slot.target());
    if (data == null
        || target == null
        || ReplicationMode.of(spec) == ReplicationMode.SYNCHRONOUS
        || isInReach(state, spec, slot, target)) {
      return false;
    }
    long offset = data.replica(target.id()).offset();
    return data.replica(member.id()).offset() < offset
        && group.members().keySet().stream().anyMatch(id -> data.replica(id).offset() > offset);
  }

  /** Returns whether the slot may go to the member's zone without a further operator command. */
  static boolean isInReach(ClusterState state, GroupSpec spec, Slot slot, Member member) {
    HomeZone home = slot.home();
    List<String> preferred = spec.preference().zones();
    if (CrossZoneFailover.of(spec) == CrossZoneFailover.AUTOMATIC
        || (home == null && preferred.isEmpty())) {
      return true;
    }
    String zone = home == null ? preferred.get(0) : home.zone();
    return state.zoneDrains().containsKey(zone)
        || (!zone.isEmpty()
            && (home == null || !home.unverified())
            && zone.equals(member.site().zone()));
  }

  /** Returns whether this member must get a slot, in a group in which every member has its own. */
  public static boolean member(ClusterState state, Group group, Member member) {
    return group.info().spec().mode() == GroupMode.ALL_ACTIVE && isCandidate(state, group, member);
  }

  private static boolean isHeldBack(ClusterState state, GroupInfo info, Slot slot) {
    Slot.Handover handover = slot.handover();
    boolean lost =
        handover != null
            && !handover.approved()
            && !handover.resumed()
            && !LeaseMoveClassifier.isTaken(handover.cause());
    // Only the former holder gets a manual group's slot after an abort.
    boolean aborted =
        handover != null
            && handover.cause() == ChangeCause.HANDOVER_ABORTED
            && !handover.approved()
            && info.spec().failover().kind() != FailoverPolicy.Kind.AUTOMATIC;
    return aborted
        || info.deleting()
        || info.operating().pause() != null
        || state.cluster().pause() != null
        || (lost
            && (info.operating().isFlapping()
                || info.spec().failover().kind() != FailoverPolicy.Kind.AUTOMATIC));
  }

  /**
   * Returns whether the member's process is in the peer list of a previous holder that may still be
   * active. Returns true if there is no such holder.
   */
  private static boolean isInPeerList(
      @Nullable PeerAgreement agreement, Group group, Member member) {
    return agreement == null
        || !agreement.mayBeRunningWithoutLease(group)
        || agreement.acknowledged().peers().stream()
            .anyMatch(p ->
                p.member().equals(member.id()) && p.incarnation().equals(member.incarnation()));
  }

  private static boolean hasPromotableData(Group group, Member member) {
    ReplicatedData data = group.replication();
    if (data == null) {
      return true;
    }
    ReplicaRecord record = data.replica(member.id());
    FinalPosition last = data.succession().finalPosition();
    return !data.succession().unverified()
        && record.reportOf(member).hasData()
        && record.lastReport().positionRequest() >= data.succession().positionRequest()
        && record.lineage() != 0
        && (record.lastReport().reportedDetails() != null
            || group.info().spec().setting(GroupSetting.MIN_IN_SYNC) == 1)
        && (ReplicationMode.of(group.info().spec()) == ReplicationMode.SYNCHRONOUS
            ? data.inSync().contains(member.id())
            : last == null
                || group.member(last.lease().member()) == null
                || (last.lease().member().equals(member.id()) && !needsOperator(data)));
  }

  /**
   * Returns whether a planned move has stopped a holder before its start, while another copy is
   * longer. The manual leaves that choice to an operator if the reports do not decide it.
   */
  public static boolean needsOperator(ReplicatedData data) {
    FinalPosition last = data.succession().finalPosition();
    if (last == null || last.lease().started()) {
      return false;
    }
    long offset = last.offset().orElse(data.replica(last.lease().member()).offset());
    return data.replicas().values().stream().anyMatch(each -> each.offset() > offset);
  }

  private static boolean isCandidate(ClusterState state, Group group, Member member) {
    Preference preference = group.info().spec().preference();
    boolean holds =
        group.slots().values().stream()
            .anyMatch(s -> s.lease() != null && s.lease().member().equals(member.id()));
    return member.readiness() == MemberReadiness.READY
        && !group.info().operating().drained().containsKey(member.id())
        && !state.hostDrains().containsKey(member.site().host())
        && !state.zoneDrains().containsKey(member.site().zone())
        && preference.priority(member) >= 0
        && preference.maxLag() == Preference.ANY_LAG
        && hasPromotableData(group, member)
        && isInPeerList(state.agreement(group.info().name()), group, member)
        && (group.info().spec().mode() == GroupMode.SHARDED || !holds);
  }
}
