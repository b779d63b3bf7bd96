package io.baton.agent.internal.protocol.job;

/**
 * The result of a run, which is sent with the release of its claim.
 *
 * @param started false only if the task certainly never started, so that the attempt does not count
 */
public record JobResult(JobOutcome outcome, String detail, boolean started) {
  public static final JobResult SUCCEEDED = new JobResult(JobOutcome.SUCCEEDED, "", true);

  public static final JobResult TIMED_OUT =
      new JobResult(JobOutcome.INTERRUPTED, "the run has exceeded its maximum run time", true);

  public static final JobResult NOT_STARTED =
      new JobResult(
          JobOutcome.INTERRUPTED, "the claim was withdrawn before the job started", false);
}
