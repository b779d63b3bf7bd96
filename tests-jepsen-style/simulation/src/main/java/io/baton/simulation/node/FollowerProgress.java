package io.baton.simulation.node;

import io.baton.simulation.platform.SimScheduler;
import java.util.HashMap;
import java.util.Map;

/** Tracks, on the leader, each follower's log position and the time of its last response. */
final class FollowerProgress {
  /** A follower that has not responded for this long receives only heartbeats, without entries. */
  private static final long SILENT_NANOS = 300 * SimScheduler.MILLI;

  /**
   * A leader steps down if no majority has responded for this long, which is twice the election
   * timeout.
   */
  private static final long QUORUM_TIMEOUT_NANOS = 1_200 * SimScheduler.MILLI;

  private static final class Follower {
    long next;
    long match = -1;
    long respondedAt;
    long sentAt;
  }

  private final SimDirectory own;
  private final Map<Voter, Follower> followers = new HashMap<>();

  FollowerProgress(SimDirectory own) {
    this.own = own;
  }

  /** Starts to track a follower, which is assumed to be up to date until it responds. */
  void reset(Voter peer, long now) {
    followers.remove(peer);
    onSent(peer, own.log().last(), now);
    onResponse(peer, now);
  }

  private Follower of(Voter peer) {
    return followers.computeIfAbsent(peer, _ -> new Follower());
  }

  /** Returns the index of the next entry to send to the follower. */
  long next(Voter peer) {
    return of(peer).next;
  }

  /**
   * Returns the index of the last entry that the follower is known to have synced, or -1 if it is
   * unknown.
   */
  long match(Voter peer) {
    return of(peer).match;
  }

  void onSent(Voter peer, long last, long now) {
    of(peer).next = last + 1;
    of(peer).sentAt = now;
  }

  void onResponse(Voter peer, long now) {
    of(peer).respondedAt = now;
  }

  /** Records that the follower has accepted an append request. */
  void onAccepted(Voter peer, long onDisk, long inMemory) {
    of(peer).match = Math.max(of(peer).match, onDisk);
    of(peer).next = Math.max(of(peer).next, inMemory + 1);
  }

  /**
   * Rewinds the next index after the follower has rejected an append request because it lacks
   * earlier entries.
   */
  void rewind(Voter peer, long last) {
    of(peer).next = Math.max(1, last + 1);
  }

  long nanosSinceResponse(Voter peer, long now) {
    return now - of(peer).respondedAt;
  }

  boolean isSilent(Voter peer, long now) {
    return nanosSinceResponse(peer, now) > SILENT_NANOS;
  }

  boolean isHeartbeatDue(Voter peer, long now, long interval) {
    return now - of(peer).sentAt >= interval;
  }

  /** Returns whether a majority, including the leader, has responded recently. */
  boolean hasQuorum(long now, long timeoutExtensionNanos) {
    return now - majorityRespondedAt(now) <= QUORUM_TIMEOUT_NANOS + 2 * timeoutExtensionNanos;
  }

  /** Returns the latest time since which a majority, including the leader, has responded. */
  long majorityRespondedAt(long now) {
    return own.log()
        .voters()
        .reachedByQuorum(peer -> peer.equals(own.voter()) ? now : of(peer).respondedAt);
  }

  /**
   * Returns the index of the last entry that a majority has synced, given the leader's own synced
   * index.
   */
  long majoritySyncedIndex(long ownSyncedIndex) {
    return own.log()
        .voters()
        .reachedByQuorum(peer -> peer.equals(own.voter()) ? ownSyncedIndex : match(peer));
  }
}
