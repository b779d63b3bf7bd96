package io.baton.agent.internal.protocol;

/**
 * The timing of an agent's shutdown. Leases and locks are renewed until the work has stopped; the
 * agent then leaves its groups and closes the session. If no coordinator answers, the shutdown ends
 * soon after the work has stopped. A blocking close also ends at the close timeout.
 */
final class ShutdownTiming {
  private static final long UNHEARD = 2 * NanoTimes.SECOND;

  private static final long LEAST_DEFAULT_TIMEOUT = 15 * NanoTimes.SECOND;
  private static final long AFTER_DEMOTE_DEADLINE = 5 * NanoTimes.SECOND;

  /** How long before the timeout work is interrupted at most, so that it can still stop in time. */
  private static final long AFTER_INTERRUPT = 2 * NanoTimes.SECOND;

  private long timeout;
  private long interruptAt = NanoTimes.NEVER;
  private boolean begun;
  private boolean over;
  private boolean sayIt = true;
  private long deadline = NanoTimes.NEVER;
  private boolean wasQuiet;

  /** Takes the close timeout, or {@link CoreConfig#DEFAULT_CLOSE}. */
  ShutdownTiming(long timeoutNanos) {
    this.timeout = timeoutNanos;
  }

  /**
   * Does nothing if it has begun before.
   *
   * @param demoteNanos the longest demote deadline of the agent's groups
   */
  void begin(long now, long demoteNanos) {
    if (!begun) {
      begun = true;
      if (timeout == CoreConfig.DEFAULT_CLOSE) {
        timeout = Math.max(LEAST_DEFAULT_TIMEOUT, demoteNanos + AFTER_DEMOTE_DEADLINE);
      }
      deadline = now + timeout;
      interruptAt = deadline - Math.min(AFTER_INTERRUPT, timeout / 5);
    }
  }

  /** Begins a shutdown without a timeout. Does nothing if a shutdown has begun before. */
  void beginWithoutTimeout(long now, long interruptAfterNanos) {
    if (!begun) {
      begun = true;
      timeout = NanoTimes.NEVER;
      interruptAt = now + interruptAfterNanos;
    }
  }

  /** Whether the shutdown waits for the work however long that takes. */
  boolean neverGivesUp() {
    return timeout == NanoTimes.NEVER;
  }

  /** The close timeout in force; only after {@link #begin}. */
  long timeout() {
    return timeout;
  }

  /** When work that has not stopped is interrupted. */
  long interruptAt() {
    return interruptAt;
  }

  boolean begun() {
    return begun;
  }

  boolean over() {
    return over;
  }

  /** Ends the agent where it is time for that; returns whether it has ended. */
  boolean endIfDue(long now, boolean quiet, boolean hasSession) {
    if (quiet && !wasQuiet) {
      wasQuiet = true;
      deadline = Math.min(deadline, now + UNHEARD);
    }
    over = now >= deadline || (quiet && !hasSession);
    return over;
  }

  /** The goodbye is repeated with each keepalive until the session is gone. */
  void sayAgain() {
    sayIt = true;
  }

  /** Returns whether the goodbye is due; it is not due again before {@link #sayAgain}. */
  boolean takeGoodbye() {
    boolean due = sayIt;
    sayIt = false;
    return due;
  }

  long nextWake() {
    return deadline;
  }
}
