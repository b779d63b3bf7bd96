package io.baton.simulation.invariant;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.agreement.PromiseRequest;
import io.baton.agent.internal.protocol.agreement.PromiseResponse;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Peer;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.platform.SimScheduler;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks the promises of {@code hold-if-peers-agree}. A peer must not become active while its
 * promise lasts, and the active member may rely only on promises that were really given. A promise
 * is measured in true time, from the moment it was given.
 */
public final class PeersKeepPromises extends Invariant {
  /** A promise binds a process in one group only. */
  private record Promiser(SimProcess process, String group) {}

  private final Map<Promiser, Long> boundUntil = new HashMap<>();
  private final Map<String, Long> promisedUntil = new HashMap<>();
  private final Map<Long, List<Peer>> peers = new HashMap<>();

  /** Updates the peer lists from a history event when it is first applied. */
  public void onEvent(HistoryEvent event, @Nullable PeerAgreement agreement) {
    if (event.type() == HistoryEvent.Type.PEERS_ACKNOWLEDGED
        || (event.type() == HistoryEvent.Type.LEASE_RESUMED && agreement != null)) {
      peers.put(
          event.epoch(),
          agreement != null && agreement.epoch() == event.epoch()
              ? agreement.acknowledged().peers()
              : List.of());
    } else if (event.type() == HistoryEvent.Type.PEER_SUCCEEDED && agreement != null) {
      peers.computeIfPresent(
          agreement.epoch(),
          (epoch, before) -> inheritPromises(epoch, before, agreement.acknowledged().peers()));
    }
  }

  /**
   * Transfers the promises of dead processes to their successors in the peer list, and returns the
   * new list.
   */
  private List<Peer> inheritPromises(long epoch, List<Peer> before, List<Peer> after) {
    for (Peer next : after) {
      for (Peer dead : before) {
        if (next.member().equals(dead.member())) {
          long promiseEnd = promisedUntil.getOrDefault(key(epoch, dead), 0L);
          promisedUntil.merge(key(epoch, next), promiseEnd, Math::max);
        }
      }
    }
    return after;
  }

  /** Returns whether the epoch's holder has acknowledged a peer list. */
  public boolean hasPeerList(long epoch) {
    return peers.containsKey(epoch);
  }

  /** Records a peer's response to a promise request. */
  public void onResponse(
      SimProcess peer, PromiseRequest request, PromiseResponse promise, SimulatedCluster cluster) {
    cluster.recordCase(
        promise.millis() > 0 ? CoverageCase.PEER_PROMISED : CoverageCase.PEER_REFUSED);
    if (promise.millis() > 0) {
      long until = cluster.scheduler().now() + promise.millis() * SimScheduler.MILLI;
      boundUntil.put(new Promiser(peer, request.group()), until);
      promisedUntil.put(key(request.epoch(), request.peer(), request.incarnation()), until);
    }
  }

  private static String key(long epoch, Peer peer) {
    return key(epoch, peer.member(), peer.incarnation());
  }

  private static String key(long epoch, String member, String incarnation) {
    return epoch + " " + member + " " + incarnation;
  }

  /** Checks an agent that is becoming active. */
  public void onActive(SimAgent agent, LeaseLifecycle lifecycle, SimulatedCluster cluster) {
    if (cluster.isWithinDriftBound()
        && cluster.scheduler().now()
            < boundUntil.getOrDefault(new Promiser(agent.process(), lifecycle.group()), 0L)) {
      recordViolation(
          agent.id()
              + " started epoch "
              + lifecycle.epoch()
              + " although it had promised not to become active");
    }
  }

  /**
   * Returns whether the epoch is covered by promises, which means that all acknowledged peers of
   * the epoch's holder have given promises that last until the given time.
   */
  boolean isCoveredByPromises(long epoch, long until) {
    List<Peer> all = peers.getOrDefault(epoch, List.of());
    return !all.isEmpty()
        && all.stream().allMatch(p -> until <= promisedUntil.getOrDefault(key(epoch, p), 0L));
  }
}
