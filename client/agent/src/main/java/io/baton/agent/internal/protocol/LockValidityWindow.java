package io.baton.agent.internal.protocol;

/**
 * A time in which a membership was confirmed without a gap. All locks that are granted in it share
 * it, so that a renewal costs the same however many there are. {@link #coversAt} may be asked by
 * any thread; the rest belongs to the core.
 */
final class LockValidityWindow {
  private final long joinRevision;
  private volatile long validUntil;
  private long askedUntil = NanoTimes.NEVER_YET;

  LockValidityWindow(long joinRevision, long deadline) {
    this.joinRevision = joinRevision;
    this.validUntil = deadline;
  }

  long joinRevision() {
    return joinRevision;
  }

  boolean coversAt(long now) {
    return now < validUntil;
  }

  /** Whether no confirmation can come in time any more (rule 11). */
  boolean hasRunOut(long now) {
    return now >= Math.max(validUntil, askedUntil);
  }

  void raise(long deadline) {
    if (deadline > validUntil) {
      validUntil = deadline;
      askedUntil = NanoTimes.NEVER_YET;
    }
  }

  /** Rule 12: it covers nothing before it is raised, and runs out no later than it would have. */
  void doubt(long now, long patienceNanos) {
    askedUntil = Math.min(Math.max(validUntil, askedUntil), now + patienceNanos);
    validUntil = Math.min(validUntil, now);
  }

  /** For good: nobody raises it afterwards. */
  void end() {
    validUntil = NanoTimes.NEVER_YET;
  }
}
