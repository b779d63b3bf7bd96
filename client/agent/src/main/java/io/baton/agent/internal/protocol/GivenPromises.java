package io.baton.agent.internal.protocol;

/**
 * Tracks this process's promises to the group's active members not to start any lease for a while. The process measures a promise on its own clock, from the time of its response. The active member measures from the time of its request, which is earlier.
 */
final class GivenPromises {
  /**
   * The duration of a promise. It is shorter than any realistic failover, and spans four request intervals.
   */
  static final long MILLIS = 2_000;

  private final LeaseDurations length;
  private long until = NanoTimes.NEVER_YET;
  private long predecessorsUntil = NanoTimes.NEVER_YET;
  private boolean afterPredecessors;

  GivenPromises(LeaseDurations length) {
    this.length = length;
  }

  /**
   * Records the start of the process. Its predecessors are dead, so their promises expire within one promise duration.
   */
  void begin(long now) {
    predecessorsUntil = now + length.longest(MILLIS);
  }

  PromiseResponse give(long now) {
    until = Math.max(until, now + length.longest(MILLIS));
    return PromiseResponse.of(MILLIS);
  }

  /**
   * Sets whether the promises of this member's earlier processes must be honored too.
   */
  void afterPredecessors(boolean count) {
    afterPredecessors = count;
  }

  /**
   * Returns the earliest time at which a lease may be started.
   */
  long over() {
    return afterPredecessors ? Math.max(until, predecessorsUntil) : until;
  }

  /**
   * Restarts the promises that had not expired before the clock jumped forward. The jump may have been a real suspension of the machine, or may only have looked like one.
   */
  void suspended(long before, long now) {
    until = before < until ? now + length.longest(MILLIS) : until;
    predecessorsUntil =
        before < predecessorsUntil ? now + length.longest(MILLIS) : predecessorsUntil;
  }
}
