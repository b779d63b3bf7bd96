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
   * @param requestedMillis the due time of a requested run that has yet to be claimed
   */
  public record Orders(boolean suspended, long requestedMillis) {
    public static final Orders NONE = new Orders(false, 0);
  }

  /** Returns the latest due time that has been claimed or reported as missed. */
  public long handledMillis() {
    return Math.max(lastRun.dueMillis(), missedDueMillis);
  }
}
