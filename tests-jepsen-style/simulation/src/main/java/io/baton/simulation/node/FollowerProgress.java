package io.baton.simulation.node;

import io.baton.simulation.platform.SimScheduler;
import java.util.Arrays;

/**
 * Tracks, on the leader, each follower's log position and the time of its last response. Followers
 * are identified by their coordinator index.
 */
final class FollowerProgress {
  /** A follower that has not responded for this long receives only heartbeats, without entries. */
  private static final long SILENT_NANOS = 300 * SimScheduler.MILLI;

  /**
   * A leader steps down if no majority has responded for this long, which is twice the election
   * timeout.
   */
  private static final long QUORUM_TIMEOUT_NANOS = 1_200 * SimScheduler.MILLI;

  private final int self;
  private final long[] next;
  private final long[] match;
  private final long[] respondedAt;
  private final long[] sentAt;

  FollowerProgress(int count, int self) {
    this.self = self;
    next = new long[count];
    match = new long[count];
    respondedAt = new long[count];
    sentAt = new long[count];
  }

  /**
   * Resets the progress for a new leader, which assumes that all followers are up to date until
   * they respond.
   */
  void reset(long last, long now) {
    Arrays.fill(next, last + 1);
    Arrays.fill(match, -1);
    Arrays.fill(respondedAt, now);
    Arrays.fill(sentAt, now);
  }

  int majority() {
    return next.length / 2 + 1;
  }

  /** Returns the index of the next entry to send to the follower. */
  long next(int peer) {
    return next[peer];
  }

  /**
   * Returns the index of the last entry that the follower is known to have synced, or -1 if it is
   * unknown.
   */
  long match(int peer) {
    return match[peer];
  }

  void onSent(int peer, long last, long now) {
    next[peer] = last + 1;
    sentAt[peer] = now;
  }

  void onResponse(int peer, long now) {
    respondedAt[peer] = now;
  }

  /** Records that the follower has accepted an append request. */
  void onAccepted(int peer, long onDisk, long inMemory) {
    match[peer] = Math.max(match[peer], onDisk);
    next[peer] = Math.max(next[peer], inMemory + 1);
  }

  /**
   * Rewinds the next index after the follower has rejected an append request because it lacks
   * earlier entries.
   */
  void rewind(int peer, long last) {
    next[peer] = Math.max(1, last + 1);
  }

  long nanosSinceResponse(int peer, long now) {
    return now - respondedAt[peer];
  }

  boolean isSilent(int peer, long now) {
    return nanosSinceResponse(peer, now) > SILENT_NANOS;
  }

  boolean isHeartbeatDue(int peer, long now, long interval) {
    return now - sentAt[peer] >= interval;
  }

  /** Returns whether a majority, including the leader, has responded recently. */
  boolean hasQuorum(long now) {
    int responding = 1;
    for (int i = 0; i < next.length; i++) {
      responding += i != self && nanosSinceResponse(i, now) <= QUORUM_TIMEOUT_NANOS ? 1 : 0;
    }
    return responding >= majority();
  }

  /** Returns the latest time since which a majority, including the leader, has responded. */
  long majorityRespondedAt(long now) {
    long[] times = respondedAt.clone();
    times[self] = now;
    Arrays.sort(times);
    return times[times.length - majority()];
  }

  /**
   * Returns the index of the last entry that a majority has synced, given the leader's own synced
   * index.
   */
  long majoritySyncedIndex(long ownSyncedIndex) {
    long[] matches = match.clone();
    matches[self] = ownSyncedIndex;
    Arrays.sort(matches);
    return matches[matches.length - majority()];
  }
}
