package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.replica.HolderActivity;
import io.baton.coordinator.state.spec.GroupMode;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a group's last holder may still claim its lease, and what waits for that claim.
 * Pure.
 *
 * <p>In the cluster that granted the lease, its {@link PeerAgreement} keeps the expired lease. A
 * restored cluster knows no holder, and only marks the group.
 */
public final class ClaimRules {
  private ClaimRules() {}

  /** Returns the expired lease that its holder may claim, or null if there is none. */
  public static @Nullable Lease expiredLease(ClusterState state, String group) {
    PeerAgreement agreement = state.agreement(group);
    PeerAgreement.Expiry expiry = agreement == null ? null : agreement.expiry();
    return expiry == null ? null : expiry.lease();
  }

  /**
   * Returns whether a restore has paused the group, and neither an operator nor a grant has ruled
   * out a claim since.
   */
  public static boolean isAwaitedAfterRestore(ClusterState state, String group) {
    return state.pendingDelay(restoreKey(group)) != null;
  }

  public static Entity.Key restoreKey(String group) {
    return PendingDelay.keyOf(group, PendingDelay.Kind.RESTORED_CLAIM, 0);
  }

  public static Entity.Key graceKey(String group) {
    return PendingDelay.keyOf(group, PendingDelay.Kind.CLAIM_GRACE, 0);
  }

  /** Returns whether the group's settings and its operators leave its slot open to a claim. */
  public static boolean admitsClaim(Group group) {
    Slot slot = group.slots().get(0);
    Slot.Handover handover = slot == null ? null : slot.handover();
    return !group.info().deleting()
        && group.info().spec().mode() == GroupMode.ACTIVE_PASSIVE
        && !group.hasLeases()
        && (handover == null || !handover.approved());
  }

  /**
   * Returns whether a member has not renewed since a lease expired that may be claimed. It may be
   * cut off like the holder, which a grant would then stop for nothing (protocol rule 33).
   */
  static boolean isSilentSinceExpiry(ClusterState state, Member member) {
    PeerAgreement agreement = state.agreement(member.group());
    PeerAgreement.Expiry expiry = agreement == null ? null : agreement.expiry();
    Long atExpiry = expiry == null ? null : expiry.renewals().get(member.joinRevision());
    return atExpiry != null && state.requireSession(member.session()).renewalNumber() == atExpiry;
  }

  /**
   * Returns the memberships of a session that has been silent for half a TTL, in the groups whose
   * grant waits for its renewal.
   */
  public static List<Member> returningPeers(ClusterState state, long sessionId, long silentMillis) {
    Session session = state.requireSession(sessionId);
    List<String> claimable = state.claimableGroupsOf(session);
    if (claimable.isEmpty()) {
      return List.of();
    }
    return claimable.stream()
        .map(state::requireGroup)
        .filter(group -> silentMillis > group.info().spec().ttlMillis() / 2)
        .map(group ->
            Objects.requireNonNull(
                group.member(
                    Objects.requireNonNull(session.memberships().get(group.info().name())))))
        .filter(member -> isSilentSinceExpiry(state, member))
        .toList();
  }

  /** Returns a slot's lease as routers see it, which includes one that may be claimed. */
  public static @Nullable Lease routedLease(ClusterState state, Group group, int slot) {
    Lease lease = group.lease(slot);
    if (lease != null) {
      return HolderActivity.forWatchers(group, lease);
    }
    return slot == 0 ? expiredLease(state, group.info().name()) : null;
  }

  /**
   * Returns a member as routers see it: a present one, or the holder of a lease that may be
   * claimed.
   */
  public static @Nullable Member routedMember(ClusterState state, Group group, String id) {
    Member present = group.member(id);
    Lease expired = expiredLease(state, group.info().name());
    if (present != null || expired == null) {
      return present;
    }
    Member gone = group.formerMember(id);
    return gone != null && gone.joinRevision() == expired.joinRevision() ? gone : null;
  }
}
