package io.baton.agent.internal.protocol.lock;

import io.baton.agent.internal.protocol.time.NanoTimes;

/**
 * A period during which a membership was confirmed without a gap. All locks that are granted during
 * the period share this object, so the cost of a renewal does not depend on their number. Any
 * thread may call {@link #coversAt} and {@link #validUntil}. The other methods belong to the core.
 */
final class LockValidityWindow {
  private final long joinRevision;
  private volatile long validUntil;
  private long reconfirmBy = NanoTimes.DISTANT_PAST;

  LockValidityWindow(long joinRevision, long deadline) {
    this.joinRevision = joinRevision;
    this.validUntil = deadline;
  }

  long joinRevision() {
    return joinRevision;
  }

  long validUntil() {
    return validUntil;
  }

  boolean coversAt(long now) {
    return now < validUntil;
  }

  /**
   * Returns whether the local deadline (protocol rule 11) has passed, so that any confirmation
   * would come too late.
   */
  boolean hasExpired(long now) {
    return now >= expiresAt();
  }

  long expiresAt() {
    return Math.max(validUntil, reconfirmBy);
  }

  /** Moves the end of the window to a later time. */
  void extendTo(long deadline) {
    validUntil = deadline;
    reconfirmBy = NanoTimes.DISTANT_PAST;
  }

  /**
   * Invalidates the window after a suspension of unknown length, until it is extended again
   * (protocol rule 12). It expires no later than it otherwise would have.
   */
  void requireReconfirmation(long now, long timeoutNanos) {
    reconfirmBy = Math.min(Math.max(validUntil, reconfirmBy), now + timeoutNanos);
    validUntil = Math.min(validUntil, now);
  }

  /** Invalidates the window permanently. The caller must not extend it afterwards. */
  void end() {
    validUntil = NanoTimes.DISTANT_PAST;
    reconfirmBy = NanoTimes.DISTANT_PAST;
  }
}
