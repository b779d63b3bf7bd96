package io.baton.coordinator.state;

import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.Peer;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.model.PeerList;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.policy.ClaimRules;
import io.baton.coordinator.state.policy.PromiseRules;
import io.baton.coordinator.state.spec.ReplayRule;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Applies {@link AgreementEvent}s, and ends a group's {@link PeerAgreement} when a lease change
 * makes it obsolete.
 */
final class AgreementChanges {
  private final ClusterState state;
  private final RoundChanges changes;

  AgreementChanges(ClusterState state, RoundChanges changes) {
    this.state = state;
    this.changes = changes;
  }

  void apply(AgreementEvent event) {
    switch (event) {
      case AgreementEvent.PeersOffered e -> peersOffered(e);
      case AgreementEvent.PeersAcknowledged e -> peersAcknowledged(e);
      case AgreementEvent.PeerSucceeded e -> peerSucceeded(e);
      case AgreementEvent.AgreementEnded e -> agreementEnded(e);
      case AgreementEvent.ClaimAwaited e -> claimAwaited(e);
      case AgreementEvent.ClaimRuledOut e -> claimRuledOut(e);
      case AgreementEvent.HolderGivenUp e -> holderGivenUp(e);
      case AgreementEvent.PromisesEnded e -> promisesEnded(e);
    }
  }

  private void peersOffered(AgreementEvent.PeersOffered event) {
    PeerAgreement before = state.agreement(event.group());
    PeerList offered = new PeerList(state.revision(), event.peers());
    Lease lease = changes.lease(event.group(), 0);
    put(
        before != null && before.belongsTo(lease)
            ? before.offer(offered)
            : new PeerAgreement(
                event.group(),
                event.holder(),
                lease.session(),
                lease.epoch(),
                offered,
                PeerList.NONE,
                null));
  }

  private void peersAcknowledged(AgreementEvent.PeersAcknowledged event) {
    PeerAgreement agreement = state.agreement(event.group());
    if (agreement != null && agreement.offered().peers().isEmpty()) {
      end(agreement);
    } else if (agreement != null) {
      put(agreement.acknowledge());
    }
  }

  private void peerSucceeded(AgreementEvent.PeerSucceeded event) {
    PeerAgreement agreement = state.agreement(event.group());
    if (agreement != null) {
      put(agreement.replacePeer(event.dead(), event.next()));
    }
  }

  private void agreementEnded(AgreementEvent.AgreementEnded event) {
    PeerAgreement agreement = state.agreement(event.group());
    if (agreement != null) {
      end(agreement);
    }
  }

  private void claimAwaited(AgreementEvent.ClaimAwaited event) {
    Group group = state.requireGroup(event.group());
    if (event.afterRestore()) {
      changes.startDelay(
          event.group(), PendingDelay.Kind.RESTORED_CLAIM, 0, PendingDelay.FOREVER_MILLIS);
      changes.put(group, StateRestorer.pausedForClaim(group.info(), state.revision()));
      changes.markPauseChanged(group);
    } else {
      changes.startDelay(
          event.group(), PendingDelay.Kind.CLAIM_GRACE, 0, group.info().spec().ttlMillis());
    }
  }

  private void claimRuledOut(AgreementEvent.ClaimRuledOut event) {
    put(Objects.requireNonNull(state.agreement(event.group())).with(null));
    endExpiry(event.group());
  }

  private void holderGivenUp(AgreementEvent.HolderGivenUp event) {
    String group = event.group();
    if (!PromiseRules.isHolderGivenUp(state, group)) {
      changes.startDelay(group, PendingDelay.Kind.HOLDER_GIVEN_UP, 0, PendingDelay.FOREVER_MILLIS);
      state.requireGroup(group).members().values().forEach(this::awaitPeer);
    }
    awaitLastPromise(group);
  }

  private void promisesEnded(AgreementEvent.PromisesEnded event) {
    Member member = event.member();
    changes.endDelay(PromiseRules.awaitedKey(member));
    changes.markAssignmentChanged(member.session(), member.group());
    changes.unsettle(member.group());
  }

  void onMemberJoined(Member member) {
    if (PromiseRules.isHolderGivenUp(state, member.group())) {
      awaitPeer(member);
    }
  }

  void onMemberGone(Member member) {
    if (PromiseRules.isAwaited(state, member)) {
      changes.endDelay(PromiseRules.awaitedKey(member));
      awaitLastPromise(member.group());
    }
  }

  private void awaitPeer(Member member) {
    if (PromiseRules.canPromise(member)) {
      changes.startDelay(
          member.group(),
          PendingDelay.Kind.AWAITED_PEER,
          member.joinRevision(),
          PendingDelay.FOREVER_MILLIS);
      changes.markAssignmentChanged(member.session(), member.group());
    }
  }

  /** A peer that has just died cannot confirm anything, but its last promise is still valid. */
  private void awaitLastPromise(String group) {
    changes.startDelay(group, PendingDelay.Kind.LAST_PROMISE, 0, PromiseRules.PROMISE_WAIT_MILLIS);
  }

  /** Tells the members of the new epoch, so that they stop promising to an earlier one. */
  void onLeaseGranted(Group group, Lease lease) {
    changes.endDelay(PromiseRules.givenUpKey(lease.group()));
    if (lease.slot() == 0) {
      group.members().values().stream()
          .filter(PromiseRules::canPromise)
          .forEach(member -> changes.markAssignmentChanged(member.session(), member.group()));
    }
  }

  /**
   * Keeps the peer lists in force, because the holder may never learn that its claim was accepted
   * (protocol rule 32).
   */
  void onLeaseResumed(Lease lease, Member holder, List<Peer> claimedPeers) {
    PeerAgreement before = state.agreement(lease.group());
    PeerList claimed = new PeerList(state.revision(), claimedPeers);
    put(
        before != null
            ? before.resumedBy(lease)
            : new PeerAgreement(
                lease.group(),
                Peer.of(holder),
                lease.session(),
                lease.epoch(),
                claimed,
                claimed,
                null));
    endExpiry(lease.group());
  }

  /**
   * Ends the agreement of an earlier lease, because a member has become active under a later one.
   */
  void onLeaseStarted(Lease lease) {
    PeerAgreement agreement = state.agreement(lease.group());
    if (agreement != null && !agreement.belongsTo(lease)) {
      end(agreement);
    }
  }

  /**
   * Ends the agreement of a lease that has ended. The agreement is kept if the holder may still be
   * running under it, that is, if it has acknowledged peers and is not known to have stopped.
   */
  void onLeaseEnded(Lease lease, ChangeCause cause) {
    PeerAgreement agreement = state.agreement(lease.group());
    boolean knownToHaveStopped =
        cause == ChangeCause.STOPPED
            || cause == ChangeCause.PROVEN_DEAD
            || cause == ChangeCause.CRASHED;
    if (agreement == null || !agreement.belongsTo(lease)) {
      return;
    }
    if (knownToHaveStopped || !agreement.hasAcknowledgedPeers()) {
      end(agreement);
    } else if (state.cluster().has(ReplayRule.LEASE_CLAIMS)
        && cause == ChangeCause.SESSION_EXPIRED
        && !lease.isLeaving()) {
      beginExpiry(agreement, lease);
    }
  }

  /** The members' new assignments prompt the renewal that their grant waits for. */
  private void beginExpiry(PeerAgreement agreement, Lease lease) {
    Map<Long, Long> renewals = new TreeMap<>();
    for (Member member : state.requireGroup(lease.group()).members().values()) {
      if (agreement.acknowledged().containsMember(member)) {
        renewals.put(member.joinRevision(), state.requireSession(member.session()).renewalNumber());
      }
    }
    put(agreement.with(new PeerAgreement.Expiry(lease, renewals)));
    notifyMembers(lease.group());
  }

  private void endExpiry(String group) {
    changes.endDelay(ClaimRules.graceKey(group));
    changes.markViewChanged(group);
    notifyMembers(group);
  }

  private void notifyMembers(String group) {
    for (Member member : state.requireGroup(group).members().values()) {
      changes.markAssignmentChanged(member.session(), group);
    }
  }

  private void put(PeerAgreement agreement) {
    state.put(agreement);
    markChanged(agreement);
  }

  private void end(PeerAgreement agreement) {
    state.removeAgreement(agreement.group());
    if (agreement.expiry() != null) {
      endExpiry(agreement.group());
    }
    markChanged(agreement);
  }

  private void markChanged(PeerAgreement agreement) {
    changes.touch(agreement.key());
    changes.markAssignmentChanged(agreement.session(), agreement.group());
    changes.unsettle(agreement.group());
  }
}
