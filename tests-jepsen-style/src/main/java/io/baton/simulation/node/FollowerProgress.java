package io.baton.simulation.node;

import io.baton.simulation.platform.SimScheduler;
import java.util.Arrays;

/**
 * Tracks, on the leader, each follower's log position and the time of its last response. Followers are identified by their coordinator index.
 */
final class FollowerProgress {
  /**
   * A follower that has not responded for this long receives only heartbeats, without entries.
   */
  private static final long SILENT = 300 * SimScheduler.MILLI;

  /**
   * A leader steps down if no majority has responded for this long, which is twice the election timeout.
   */
  private static final long UNHEARD = 1_200 * SimScheduler.MILLI;

  private final int self;
  private final long[] next;
  private final long[] match;
  private final long[] heardAt;
  private final long[] sentAt;

  FollowerProgress(int count, int self) {
    this.self = self;
    next = new long[count];
    match = new long[count];
    heardAt = new long[count];
    sentAt = new long[count];
  }

  /**
   * Resets the progress for a new leader, which assumes that all followers are up to date until they respond.
   */
  void begin(long last, long now) {
    Arrays.fill(next, last + 1);
    Arrays.fill(match, -1);
    Arrays.fill(heardAt, now);
    Arrays.fill(sentAt, now);
  }

  int majority() {
    return next.length / 2 + 1;
  }

  /**
   * Returns the index of the next entry to send to the follower.
   */
  long next(int peer) {
    return next[peer];
  }

  /**
   * Returns the index of the last entry that the follower is known to have synced, or -1 if it is unknown.
   */
  long match(int peer) {
    return match[peer];
  }

  void sent(int peer, long last, long now) {
    next[peer] = last + 1;
    sentAt[peer] = now;
  }

  void heard(int peer, long now) {
    heardAt[peer] = now;
  }

  /**
   * Records that the follower has accepted an append request.
   */
  void took(int peer, long onDisk, long inMemory) {
    match[peer] = Math.max(match[peer], onDisk);
    next[peer] = Math.max(next[peer], inMemory + 1);
  }

  /**
   * Rewinds the next index after the follower has rejected an append request because it lacks earlier entries.
   */
  void goBack(int peer, long last) {
    next[peer] = Math.max(1, last + 1);
  }

  long silence(int peer, long now) {
    return now - heardAt[peer];
  }

  boolean silent(int peer, long now) {
    return silence(peer, now) > SILENT;
  }

  boolean wantsHeartbeat(int peer, long now, long pause) {
    return now - sentAt[peer] >= pause;
  }

  /**
   * Returns whether a majority, including the leader, has responded recently.
   */
  boolean answer(long now) {
    int answering = 1;
    for (int i = 0; i < next.length; i++) {
      answering += i != self && silence(i, now) <= UNHEARD ? 1 : 0;
    }
    return answering >= majority();
  }

  /**
   * Returns the latest time since which a majority, including the leader, has responded.
   */
  long majorityHeardAt(long now) {
    long[] times = heardAt.clone();
    times[self] = now;
    Arrays.sort(times);
    return times[times.length - majority()];
  }

  /**
   * Returns the index of the last entry that a majority has synced, given the leader's own synced index.
   */
  long synced(long own) {
    long[] matches = match.clone();
    matches[self] = own;
    Arrays.sort(matches);
    return matches[matches.length - majority()];
  }
}
