package io.baton.agent.internal.protocol.agreement;

import io.baton.agent.internal.protocol.AgentInstant;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.time.LeaseDurations;
import io.baton.agent.internal.protocol.time.NanoTimes;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Tracks the peers on which an active member relies while no coordinator confirms one lease. The
 * member keeps working for as long as each of them has promised not to start a lease.
 *
 * <p>The coordinators grant the slot only to members on the peer list that the active member has
 * acknowledged. The active member cannot know which of its acknowledgements the coordinators have
 * applied. It therefore requests promises from all peers on the last list that it knows to be
 * acknowledged, and on all later lists.
 */
public final class PeerAgreementState {
  /** The interval between requests. A promise lasts long enough for three requests to be lost. */
  private static final long REQUEST_INTERVAL = NanoTimes.SECOND / 2;

  private final LeaseDurations durations;
  private final TreeMap<Long, OfferedPeers> laterLists = new TreeMap<>();
  private final Map<PeerMember, Promise> promises = new HashMap<>();
  private final Map<Long, PendingRequest> pendingRequests = new HashMap<>();
  private OfferedPeers acknowledged = OfferedPeers.NONE;
  private long acknowledgedRevision;
  private boolean hasEverRelied;
  private boolean acceptsClaims;
  private long nextRequestTime = NanoTimes.DISTANT_PAST;

  private record Promise(long until, boolean permitsRestart) {
    static final Promise NONE = new Promise(NanoTimes.DISTANT_PAST, false);

    Promise orLonger(Promise other) {
      return other.until >= until ? other : this;
    }
  }

  private record PendingRequest(PeerMember peer, long at, int suspensions) {}

  /** Sends a numbered promise request to a peer. */
  public interface RequestSender {
    void send(long number, PeerMember peer);
  }

  public PeerAgreementState(LeaseDurations durations) {
    this.durations = durations;
  }

  /** Applies the peer lists of the latest assignment. */
  public void applyPeerLists(InboundMessage.Peers peers) {
    acknowledged = peers.acknowledged();
    acceptsClaims = peers.acceptsClaims();
    hasEverRelied |= mayRelyOnPromises();
    if (peers.offered().revision() == 0) {
      reset();
    } else {
      laterLists.headMap(acknowledged.revision(), true).clear();
      if (peers.offered().revision() > acknowledged.revision()) {
        laterLists.put(peers.offered().revision(), peers.offered());
      }
    }
  }

  /** Discards the state of an agreement that the coordinators have ended. */
  private void reset() {
    laterLists.clear();
    promises.clear();
    pendingRequests.clear();
    acknowledgedRevision = 0;
  }

  private OfferedPeers newest() {
    return laterLists.isEmpty() ? acknowledged : laterLists.lastEntry().getValue();
  }

  /**
   * Acknowledges the newest list if that is safe, and returns whether there is a new
   * acknowledgement to send. After the acknowledgement, the slot may be granted to any member on
   * that list, or to any member at all if the list is empty. All of those members must therefore
   * have promised for as long as the active member already relies on promises.
   *
   * @param reliedUntil the time until which promises extend the lease, or {@link
   *     NanoTimes#DISTANT_PAST} if they do not
   */
  public boolean acknowledge(long reliedUntil) {
    if (acknowledgedRevision == newest().revision()
        || (reliedUntil != NanoTimes.DISTANT_PAST && reliedUntil > allPromisedUntil())) {
      return false;
    }
    acknowledgedRevision = newest().revision();
    return true;
  }

  /**
   * Returns the revision of the newest list that this member has acknowledged, or 0 if there is
   * none.
   */
  public long acknowledgedRevision() {
    return acknowledgedRevision;
  }

  /**
   * Returns whether promises can extend the lease. They cannot until the coordinators are known to
   * enforce a list. They also cannot once the newest list is empty, because an empty list restricts
   * no grant.
   */
  public boolean mayRelyOnPromises() {
    return !acknowledged.peers().isEmpty() && !newest().peers().isEmpty();
  }

  /** Returns whether the lease may outlast its membership, in order to be claimed. */
  public boolean permitsClaim() {
    return acceptsClaims && mayRelyOnPromises();
  }

  /** Returns the last list that the coordinators are known to enforce. */
  public List<PeerMember> acknowledgedPeers() {
    return acknowledged.peers();
  }

  /** Returns whether the member has ever been able to rely on promises. */
  public boolean hasEverRelied() {
    return hasEverRelied;
  }

  /** Returns when the next promise requests are due. */
  public long nextRequestAt() {
    return mayRelyOnPromises() ? nextRequestTime : NanoTimes.NEVER;
  }

  /**
   * Sends a request to every peer if requests are due. Pending requests that are older than a
   * promise's duration are considered lost.
   */
  public void requestPromises(AgentInstant now, LongSupplier numbers, RequestSender sender) {
    if (now.nanos() < nextRequestTime) {
      return;
    }
    nextRequestTime = now.nanos() + REQUEST_INTERVAL;
    pendingRequests
        .values()
        .removeIf(sent -> now.nanos() - sent.at() > GivenPromises.PROMISE_MILLIS * NanoTimes.MILLI);
    for (PeerMember peer : requiredPeers()) {
      long number = numbers.getAsLong();
      pendingRequests.put(number, new PendingRequest(peer, now.nanos(), now.suspensions()));
      sender.send(number, peer);
    }
  }

  private Set<PeerMember> requiredPeers() {
    Set<PeerMember> all = new LinkedHashSet<>(acknowledged.peers());
    laterLists.values().forEach(list -> all.addAll(list.peers()));
    return all;
  }

  /**
   * Records a response. A promise counts from the time at which its request was sent, and is
   * ignored if the machine was suspended in between.
   */
  public void onResponse(long number, PromiseResponse response, AgentInstant now) {
    PendingRequest sent = pendingRequests.remove(number);
    if (sent != null && response.millis() > 0 && sent.suspensions() == now.suspensions()) {
      long counted = Math.min(response.millis(), GivenPromises.PROMISE_MILLIS);
      long until = durations.deadline(sent.at(), counted);
      promises.merge(sent.peer(), new Promise(until, response.permitsRestart()), Promise::orLonger);
    }
  }

  /**
   * Discards all promises, because their remaining time is unknown, and requests new ones
   * immediately.
   */
  public void discardPromises() {
    promises.clear();
    nextRequestTime = NanoTimes.DISTANT_PAST;
  }

  /**
   * Returns the time until which all peers have promised. The result is in the past if a peer has
   * not promised.
   */
  public long allPromisedUntil() {
    if (!mayRelyOnPromises()) {
      return NanoTimes.DISTANT_PAST;
    }
    long earliest = NanoTimes.NEVER;
    for (PeerMember peer : requiredPeers()) {
      earliest = Math.min(earliest, promises.getOrDefault(peer, Promise.NONE).until());
    }
    return earliest;
  }

  /**
   * Returns whether all peers permit a start after a gap, with promises that last until the
   * responses to the next requests can arrive.
   */
  public boolean permitsRestartAt(long now) {
    return now + 2 * REQUEST_INTERVAL < allPromisedUntil()
        && requiredPeers().stream()
            .allMatch(peer -> promises.getOrDefault(peer, Promise.NONE).permitsRestart());
  }
}
