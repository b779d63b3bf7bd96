package io.baton.coordinator.state;

import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.Peer;
import io.baton.coordinator.state.model.PeerAgreement;
import java.util.List;

/**
 * An event that changes a {@link PeerAgreement}: the peers whose promises allow the active member
 * to keep running without coordinators.
 */
public sealed interface AgreementEvent extends Event {
  record PeersOffered(String group, long epoch, Peer holder, List<Peer> peers)
      implements AgreementEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.PEERS_OFFERED)
          .group(group)
          .member(holder.member())
          .lease(0, epoch)
          .detail("peers", Peer.names(peers));
    }
  }

  record PeersAcknowledged(String group, String member) implements AgreementEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      PeerAgreement agreement = before.agreement(group);
      return HistoryEventBuilder.of(HistoryEvent.Type.PEERS_ACKNOWLEDGED)
          .group(group)
          .member(member)
          .lease(0, agreement == null ? 0 : agreement.epoch())
          .detail("peers", agreement == null ? "" : Peer.names(agreement.offered().peers()));
    }
  }

  record PeerSucceeded(String group, Peer dead, Peer next) implements AgreementEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.PEER_SUCCEEDED)
          .group(group)
          .member(next.member())
          .cause(ChangeCause.PROVEN_DEAD);
    }
  }

  record AgreementEnded(String group, String member, ChangeCause cause) implements AgreementEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.AGREEMENT_ENDED)
          .group(group)
          .member(member)
          .cause(cause);
    }
  }

  /**
   * Makes a free slot wait for its last holder's claim.
   *
   * @param afterRestore whether the group is paused until the claim, instead of waiting for one TTL
   */
  record ClaimAwaited(String group, boolean afterRestore) implements AgreementEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.CLAIM_AWAITED)
          .group(group)
          .detail("paused", afterRestore ? "true" : "");
    }
  }

  /**
   * Discards the expired lease. Its holder may still be running, so the peer list stays in force.
   */
  record ClaimRuledOut(String group, String member) implements AgreementEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.CLAIM_RULED_OUT).group(group).member(member);
    }
  }

  /** Makes the next grant wait until the last holder can have no valid promise from its peers. */
  record HolderGivenUp(String group) implements AgreementEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.HOLDER_GIVEN_UP).group(group);
    }
  }

  record PromisesEnded(Member member) implements AgreementEvent {
    @Override
    public HistoryEventBuilder toHistoryEvent(ClusterState before) {
      return HistoryEventBuilder.of(HistoryEvent.Type.PROMISES_ENDED)
          .group(member.group())
          .member(member.id());
    }
  }
}
