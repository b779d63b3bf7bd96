package io.baton.simulation.node;

import io.baton.agent.internal.protocol.lock.LockClaim;

/**
 * A task under a persistent lock, as ShedLock runs it. It never checks its lock, so it works until
 * it releases the lock or its process dies. All times are true times.
 */
public final class SimPersistentTask {
  private final LockClaim claim;
  private final long requestedAt;
  private long protectedUntil;
  private long extendedUntil;

  SimPersistentTask(LockClaim claim, long now) {
    this.claim = claim;
    this.requestedAt = now;
    this.protectedUntil = earliestEnd(now, claim.terms().atMostNanos());
    this.extendedUntil = protectedUntil;
  }

  /** The leader's clock may be fast by the drift bound of 1%. */
  private static long earliestEnd(long from, long nanos) {
    return from + nanos - nanos / 100;
  }

  public LockClaim claim() {
    return claim;
  }

  public long requestedAt() {
    return requestedAt;
  }

  /** Returns until when the manual promises that no other task gets the lock. */
  public long protectedUntil() {
    if (claim.phase() == LockClaim.Phase.HELD && !claim.awaitsExtension()) {
      protectedUntil = extendedUntil;
    }
    return protectedUntil;
  }

  /** A shorter time may apply at once, and a longer one applies when it has been confirmed. */
  void onExtensionRequested(long now, long atMostNanos) {
    extendedUntil = earliestEnd(now, atMostNanos);
    protectedUntil = Math.min(protectedUntil, extendedUntil);
  }
}
