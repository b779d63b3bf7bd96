package io.baton.agent.internal.protocol;

/**
 * The end of an agent: everything becomes passive, says that it stopped, leaves, and closes the
 * session. Without a coordinator to tell, it is over soon after the last callback returned; in any
 * case after the close timeout. Leases and locks are renewed until then.
 */
final class Closing {
  private static final long UNHEARD = 2 * Times.SECOND;

  private static final long LEAST_DEFAULT_TIMEOUT = 15 * Times.SECOND;
  private static final long AFTER_DEMOTE_DEADLINE = 5 * Times.SECOND;

  /** How long before the timeout work is interrupted at most, so that it can still stop in time. */
  private static final long AFTER_INTERRUPT = 2 * Times.SECOND;

  private long timeout;
  private long interruptAt = Times.NEVER;
  private boolean begun;
  private boolean over;
  private boolean sayIt = true;
  private long deadline = Times.NEVER;
  private boolean wasQuiet;

  /** Takes the close timeout, or {@link CoreConfig#DEFAULT_CLOSE}. */
  Closing(long timeoutNanos) {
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
