package io.baton.agent.internal.protocol.job;

/**
 * The run record of a job, as returned by the leader. Times are Unix milliseconds, and 0 means
 * none. See {@code JobRecord} in types.proto.
 *
 * @param leaderMillis the leader's wall clock at the time of the response
 */
public record JobStatus(
    LastRun lastRun, Expected expected, long missedDueMillis, Orders orders, long leaderMillis) {
  /** The latest attempt at the latest due time that was claimed. */
  public record LastRun(
      long dueMillis, JobOutcome outcome, int attempts, String member, long endedMillis) {
    public static final LastRun NONE = new LastRun(0, JobOutcome.NEVER_RUN, 0, "", 0);

    /** Returns whether the attempt has ended without success, and another one is allowed. */
    public boolean allowsRetry(int maxAttempts) {
      return attempts < maxAttempts
          && (outcome == JobOutcome.FAILED || outcome == JobOutcome.INTERRUPTED);
    }

    /** Returns this attempt as the coordinators record it after the given result. */
    public LastRun ended(JobResult result, long atMillis) {
      return new LastRun(
          dueMillis,
          result.outcome(),
          result.started() ? attempts : attempts - 1,
          member,
          atMillis);
    }
  }

  /** The registered schedule, and the due time that the coordinators expect next. */
  public record Expected(String schedule, long scheduledMillis, long dueMillis) {
    public static final Expected NONE = new Expected("", 0, 0);
  }

  /**
   * What an operator has ordered.
   *
   * @param requestedMillis the time of a request for a run that has yet to be claimed
   * @param remediedMillis the latest due time that a requested run has made up for
   */
  public record Orders(boolean suspended, long requestedMillis, long remediedMillis) {
    public static final Orders NONE = new Orders(false, 0, 0);
  }

  /**
   * Returns the due time that a requested run repeats: the latest one, if it was skipped or did not
   * succeed. Otherwise returns 0.
   */
  public long unfinishedMillis() {
    boolean missed = missedDueMillis > lastRun.dueMillis();
    boolean unfinished =
        missed ? missedDueMillis != expected.dueMillis() : lastRun.allowsRetry(Integer.MAX_VALUE);
    return unfinished && handledMillis() > orders.remediedMillis() ? handledMillis() : 0;
  }

  /** Returns the latest due time that has been claimed or reported as missed. */
  public long handledMillis() {
    return Math.max(lastRun.dueMillis(), missedDueMillis);
  }
}
