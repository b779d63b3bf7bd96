package io.baton.agent.internal.protocol;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Tracks the peers on which an active member relies while no coordinator confirms its lease. The member keeps working for as long as each of them has promised not to start a lease. <p>The coordinators grant the slot only to members on the peer list that the active member has acknowledged. The active member cannot know which of its acknowledgements the coordinators have applied. It therefore requests promises from all peers on the last list that it knows to be acknowledged, and on all later lists.
 */
final class PeerAgreementState {
  /**
   * The interval between requests. A promise lasts long enough for three requests to be lost.
   */
  private static final long EVERY = NanoTimes.SECOND / 2;

  private final LeaseDurations length;
  private final TreeMap<Long, PeerList> later = new TreeMap<>();
  private final Map<Peer, Long> promised = new HashMap<>();
  private final Map<Long, SentQuestion> asked = new HashMap<>();
  private PeerList acknowledged = PeerList.NONE;
  private long said;
  private boolean everRelied;
  private long askAt = NanoTimes.NEVER_YET;

  private record SentQuestion(Peer peer, long at, int suspensions) {}

  /**
   * Sends a numbered promise request to a peer.
   */
  interface Out {
    void ask(long number, Peer peer);
  }

  PeerAgreementState(LeaseDurations length) {
    this.length = length;
  }

  /**
   * Applies the peer lists of the latest assignment.
   */
  void follow(InboundMessage.Peers peers) {
    acknowledged = peers.acknowledged();
    everRelied |= mayRely();
    if (peers.offered().revision() == 0) {
      forget();
    } else {
      later.headMap(acknowledged.revision(), true).clear();
      if (peers.offered().revision() > acknowledged.revision()) {
        later.put(peers.offered().revision(), peers.offered());
      }
    }
  }

  /**
   * Discards the state of a previous lease, because promises for one lease must not extend another.
   */
  private void forget() {
    later.clear();
    promised.clear();
    asked.clear();
    said = 0;
  }

  private PeerList newest() {
    return later.isEmpty() ? acknowledged : later.lastEntry().getValue();
  }

  /**
   * Acknowledges the newest list if that is safe, and returns whether there is a new acknowledgement to send. After the acknowledgement, the slot may be granted to any member on that list, or to any member at all if the list is empty. All of those members must therefore have promised for as long as the active member already relies on promises.
   * @param countedOn the time until which promises extend the lease, or {@link NanoTimes#NEVER_YET} if they do not
   */
  boolean acknowledge(long countedOn) {
    if (said == newest().revision() || (countedOn != NanoTimes.NEVER_YET && countedOn > until())) {
      return false;
    }
    said = newest().revision();
    return true;
  }

  /**
   * Returns the revision of the newest list that this member has acknowledged, or 0 if there is none.
   */
  long said() {
    return said;
  }

  /**
   * Returns whether promises can extend the lease. They cannot until the coordinators are known to enforce a list. They also cannot once the newest list is empty, because an empty list restricts no grant.
   */
  boolean mayRely() {
    return !acknowledged.peers().isEmpty() && !newest().peers().isEmpty();
  }

  /**
   * Returns whether the member has ever been able to rely on promises.
   */
  boolean everRelied() {
    return everRelied;
  }

  /**
   * Returns when the next promise requests are due.
   */
  long nextAsk() {
    return mayRely() ? askAt : NanoTimes.NEVER;
  }

  /**
   * Sends a request to every peer if requests are due. Pending requests that are older than a promise's duration are considered lost.
   */
  void ask(AgentInstant now, LongSupplier numbers, Out out) {
    if (now.nanos() < askAt) {
      return;
    }
    askAt = now.nanos() + EVERY;
    asked
        .values()
        .removeIf(sent -> now.nanos() - sent.at() > GivenPromises.MILLIS * NanoTimes.MILLI);
    for (Peer peer : relied()) {
      long number = numbers.getAsLong();
      asked.put(number, new SentQuestion(peer, now.nanos(), now.suspensions()));
      out.ask(number, peer);
    }
  }

  private Set<Peer> relied() {
    Set<Peer> all = new LinkedHashSet<>(acknowledged.peers());
    later.values().forEach(list -> all.addAll(list.peers()));
    return all;
  }

  /**
   * Records a response. A promise counts from the time at which its request was sent, and is ignored if the machine was suspended in between.
   */
  void answered(long number, long millis, AgentInstant now) {
    SentQuestion sent = asked.remove(number);
    if (sent != null && millis > 0 && sent.suspensions() == now.suspensions()) {
      long counted = Math.min(millis, GivenPromises.MILLIS);
      promised.merge(sent.peer(), length.deadline(sent.at(), counted), Math::max);
    }
  }

  /**
   * Discards all promises, because their remaining time is unknown, and requests new ones immediately.
   */
  void doubt() {
    promised.clear();
    askAt = NanoTimes.NEVER_YET;
  }

  /**
   * Returns the time until which all peers have promised. The result is in the past if a peer has not promised.
   */
  long until() {
    if (!mayRely()) {
      return NanoTimes.NEVER_YET;
    }
    long until = NanoTimes.NEVER;
    for (Peer peer : relied()) {
      until = Math.min(until, promised.getOrDefault(peer, NanoTimes.NEVER_YET));
    }
    return until;
  }
}
