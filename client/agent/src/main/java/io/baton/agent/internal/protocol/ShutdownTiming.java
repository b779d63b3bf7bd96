package io.baton.agent.internal.protocol;

import io.baton.agent.internal.protocol.time.NanoTimes;

/**
 * Tracks the deadlines of an agent's shutdown. Leases and locks are renewed until the work has
 * stopped. The agent then leaves its groups and closes the session. If no coordinator responds, the
 * shutdown ends soon after the work has stopped. The close timeout only ends the caller's wait: no
 * shutdown ends while work runs, because a successor would start beside that work.
 *
 * <p>Nothing ends a shutdown while the leader works through a backlog of reports, because the
 * remaining roles would have to expire.
 */
final class ShutdownTiming {
  private static final long CLOSE_RESPONSE_TIMEOUT = 2 * NanoTimes.SECOND;

  /** How long a backlog may make no progress. It spans an election and the reconnection. */
  private static final long BACKLOG_TIMEOUT = 10 * NanoTimes.SECOND;

  private static final long MIN_DEFAULT_TIMEOUT = 15 * NanoTimes.SECOND;
  private static final long AFTER_DEMOTE_DEADLINE = 5 * NanoTimes.SECOND;

  /**
   * The most by which the interrupt precedes the timeout, so that interrupted work can still stop
   * in time.
   */
  private static final long AFTER_INTERRUPT = 2 * NanoTimes.SECOND;

  private final long configuredTimeout;
  private long timeout;
  private long interruptAt = NanoTimes.NEVER;
  private boolean begun;
  private boolean finished;
  private boolean timedOut;
  private boolean abandoned;
  private boolean closeRequestDue = true;
  private long deadline = NanoTimes.NEVER;

  /** When to give up on the coordinators. Set once the work has stopped. */
  private long responseDeadline = NanoTimes.NEVER;

  /** Until when a backlog keeps the shutdown from ending. */
  private long backlogDeadline = NanoTimes.DISTANT_PAST;

  /**
   * Creates an instance with the given close timeout, which may be {@link
   * CoreConfig#DEFAULT_CLOSE_TIMEOUT}.
   */
  ShutdownTiming(long timeoutNanos) {
    this.configuredTimeout = timeoutNanos;
    this.timeout = timeoutNanos;
  }

  /**
   * Begins a shutdown with the close timeout. Does nothing if a shutdown has begun before.
   *
   * @param demoteNanos the longest demote deadline of the agent's groups
   */
  void begin(long now, long demoteNanos) {
    if (!begun) {
      begun = true;
      timeout = timeoutFor(demoteNanos);
      deadline = now + timeout;
      interruptAt = now + interruptAfter(timeout);
    }
  }

  /** Returns the close timeout for work with the given demote deadline. */
  long timeoutFor(long demoteNanos) {
    return configuredTimeout == CoreConfig.DEFAULT_CLOSE_TIMEOUT
        ? Math.max(MIN_DEFAULT_TIMEOUT, demoteNanos + AFTER_DEMOTE_DEADLINE)
        : configuredTimeout;
  }

  /** Returns after how much of a close timeout the work is interrupted. */
  static long interruptAfter(long timeoutNanos) {
    return timeoutNanos - Math.min(AFTER_INTERRUPT, timeoutNanos / 5);
  }

  /** Begins a shutdown without a timeout. Does nothing if a shutdown has begun before. */
  void beginWithoutTimeout(long now, long interruptAfterNanos) {
    if (!begun) {
      begun = true;
      timeout = NanoTimes.NEVER;
      interruptAt = now + interruptAfterNanos;
    }
  }

  /**
   * Returns how long a caller may be blocked. A backlog prolongs the default timeout, but not a
   * configured one. Valid only after {@link #begin}.
   */
  long timeout() {
    return configuredTimeout == CoreConfig.DEFAULT_CLOSE_TIMEOUT && backlogDeadline > deadline
        ? timeout + (backlogDeadline - deadline)
        : timeout;
  }

  /** Returns when work that has not stopped is interrupted. */
  long interruptAt() {
    return interruptAt;
  }

  boolean begun() {
    return begun;
  }

  boolean finished() {
    return finished;
  }

  /** Finishes the shutdown if that is due, and returns whether it has finished. */
  boolean endIfDue(long now, boolean quiescent, boolean hasSession) {
    if (!quiescent) {
      responseDeadline = NanoTimes.NEVER;
    } else if (responseDeadline == NanoTimes.NEVER) {
      responseDeadline = now + CLOSE_RESPONSE_TIMEOUT;
    }
    finished = abandoned || (quiescent && (now >= nextWake() || !hasSession));
    return finished;
  }

  /** Returns true once, when the close timeout has passed although work is still running. */
  boolean takeTimeout(long now, boolean quiescent) {
    boolean due = !quiescent && !timedOut && now >= Math.max(deadline, backlogDeadline);
    timedOut |= due;
    return due;
  }

  /** Makes the shutdown end whatever is still running, as the exit of the process would. */
  void abandon() {
    abandoned = true;
  }

  /**
   * Records that the coordinator has applied one of the agent's reports. The request to close the
   * session may wait behind many of them, and is lost if the stream ends before its turn.
   */
  void onProgress(long now) {
    if (responseDeadline != NanoTimes.NEVER) {
      responseDeadline = now + CLOSE_RESPONSE_TIMEOUT;
    }
  }

  /** Records that the leader has confirmed a part of a backlog. */
  void onBacklogProgress(long now) {
    if (begun) {
      backlogDeadline = now + BACKLOG_TIMEOUT;
    }
  }

  /** Records that at most a few messages are left, which get the usual time for a response. */
  void onNoBacklog(long now) {
    backlogDeadline = Math.min(backlogDeadline, now + CLOSE_RESPONSE_TIMEOUT);
  }

  boolean waitsForBacklog(long now) {
    return !finished && now < backlogDeadline;
  }

  /**
   * Makes the request to close the session due again. It is repeated with each keepalive until the
   * session is gone.
   */
  void repeatCloseRequest() {
    closeRequestDue = true;
  }

  /**
   * Returns whether the request to close the session is due. It is not due again until {@link
   * #repeatCloseRequest}.
   */
  boolean takeCloseRequest() {
    boolean due = closeRequestDue;
    closeRequestDue = false;
    return due;
  }

  long nextWake() {
    return Math.max(
        Math.min(timedOut ? NanoTimes.NEVER : deadline, responseDeadline), backlogDeadline);
  }
}
