package io.baton.coordinator.state;

import io.baton.coordinator.state.model.Cause;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.model.PeerList;

/** Changes with which peers an active may work on without coordinators (hold-if-peers-agree). */
final class AgreementChanges {
  private final ClusterState state;
  private final RoundChanges changes;

  AgreementChanges(ClusterState state, RoundChanges changes) {
    this.state = state;
    this.changes = changes;
  }

  void peersOffered(AgreementEvent.PeersOffered event) {
    PeerAgreement before = state.agreement(event.group());
    PeerList offered = new PeerList(state.revision(), event.peers());
    Lease lease = changes.lease(event.group(), 0);
    put(
        before != null && before.isOf(lease)
            ? before.offer(offered)
            : new PeerAgreement(
                event.group(),
                event.holder(),
                lease.session(),
                lease.epoch(),
                offered,
                PeerList.NONE));
  }

  void peersAcknowledged(AgreementEvent.PeersAcknowledged event) {
    PeerAgreement agreement = state.agreement(event.group());
    if (agreement != null && agreement.offered().peers().isEmpty()) {
      end(agreement);
    } else if (agreement != null) {
      put(agreement.acknowledge());
    }
  }

  void peerSucceeded(AgreementEvent.PeerSucceeded event) {
    PeerAgreement agreement = state.agreement(event.group());
    if (agreement != null) {
      put(agreement.succeed(event.dead(), event.next()));
    }
  }

  void agreementEnded(AgreementEvent.AgreementEnded event) {
    PeerAgreement agreement = state.agreement(event.group());
    if (agreement != null) {
      end(agreement);
    }
  }

  /** Who is active under a later lease ends what its predecessor may have worked on by. */
  void started(Lease lease) {
    PeerAgreement agreement = state.agreement(lease.group());
    if (agreement != null && !agreement.isOf(lease)) {
      end(agreement);
    }
  }

  /** A lease that ended where its holder may work on leaves its agreement behind. */
  void ended(Lease lease, Cause cause) {
    PeerAgreement agreement = state.agreement(lease.group());
    boolean knownToHaveStopped = cause == Cause.STOPPED || cause == Cause.PROVEN_DEAD;
    if (agreement != null && agreement.isOf(lease) && (knownToHaveStopped || !agreement.binds())) {
      end(agreement);
    }
  }

  private void put(PeerAgreement agreement) {
    state.put(agreement);
    changed(agreement);
  }

  private void end(PeerAgreement agreement) {
    state.removeAgreement(agreement.group());
    changed(agreement);
  }

  private void changed(PeerAgreement agreement) {
    changes.touch(agreement.key());
    changes.order(agreement.session(), agreement.group());
    changes.unsettle(agreement.group());
  }
}
