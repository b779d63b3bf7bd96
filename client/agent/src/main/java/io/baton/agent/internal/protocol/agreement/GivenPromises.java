package io.baton.agent.internal.protocol.agreement;

import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.time.LeaseDurations;
import io.baton.agent.internal.protocol.time.NanoTimes;
import io.baton.files.internal.LeaseFormulas;

/**
 * Tracks this process's promises to the group's active members not to start any lease for a while.
 * The process measures a promise on its own clock, from the time of its response. The active member
 * measures from the time of its request, which is earlier.
 */
public final class GivenPromises {
  public static final long PROMISE_MILLIS = LeaseFormulas.PROMISE_MILLIS;

  private final LeaseDurations durations;
  private long until = NanoTimes.DISTANT_PAST;
  private long predecessorsUntil = NanoTimes.DISTANT_PAST;
  private boolean afterPredecessors;

  /** The lowest epoch that may get a promise. */
  private long floor = 1;

  public GivenPromises(LeaseDurations durations) {
    this.durations = durations;
  }

  /**
   * Records the start of the process. Its predecessors are dead, so their promises expire within
   * one promise duration.
   */
  public void onProcessStart(long now) {
    predecessorsUntil = now + durations.maxLocalNanos(PROMISE_MILLIS);
  }

  /** Promises, unless the coordinators have given up the requester's lease (protocol rule 38). */
  public PromiseResponse grantPromise(long epoch, long now) {
    if (epoch < floor) {
      return PromiseResponse.refused("the coordinators have ended all epochs below " + floor);
    }
    until = Math.max(until, now + durations.maxLocalNanos(PROMISE_MILLIS));
    return PromiseResponse.of(PROMISE_MILLIS);
  }

  /** Returns whether a holder may be relying on a promise of this process. */
  public boolean isPromising(long now) {
    return now < until;
  }

  /**
   * Returns the epoch below which this process has no valid promise and gives none, or 0 while it
   * is promising.
   */
  public long endedBelow(long now) {
    return isPromising(now) ? 0 : floor;
  }

  /**
   * Applies an assignment. The floor can fall, because a restored cluster may accept the claim of a
   * lease that it did not know.
   */
  public void onAssignment(InboundMessage.Peers peers) {
    afterPredecessors = peers.afterPromises();
    if (peers.promiseFloor() != 0) {
      floor = peers.promiseFloor();
    }
  }

  /** Returns the earliest time at which a lease may be started. */
  public long expiresAt() {
    return afterPredecessors ? Math.max(until, predecessorsUntil) : until;
  }

  /**
   * Restarts the promises that had not expired before the clock jumped forward. The jump may have
   * been a real suspension of the machine, or may only have looked like one.
   */
  public void onSuspension(long before, long now) {
    until = before < until ? now + durations.maxLocalNanos(PROMISE_MILLIS) : until;
    predecessorsUntil =
        before < predecessorsUntil
            ? now + durations.maxLocalNanos(PROMISE_MILLIS)
            : predecessorsUntil;
  }
}
