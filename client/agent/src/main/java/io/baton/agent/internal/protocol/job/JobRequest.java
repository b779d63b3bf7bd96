package io.baton.agent.internal.protocol.job;

import org.jspecify.annotations.Nullable;

/**
 * A request that reads or changes the run record of a job. It is sent as part of a lock request.
 * See {@code JobRequest} in session.proto.
 *
 * @param registration the schedule to register, or null to keep the registered one
 * @param requested whether a claim is for the run that an operator has requested
 * @param unfit whether the member expects a claimed run to fail
 */
public record JobRequest(
    Action action,
    long dueMillis,
    int maxAttempts,
    @Nullable Registration registration,
    boolean requested,
    boolean unfit) {
  public static final JobRequest READ = new JobRequest(Action.READ, 0, 0, null);

  /** Creates a request about the job's schedule. */
  public JobRequest(
      Action action, long dueMillis, int maxAttempts, @Nullable Registration registration) {
    this(action, dueMillis, maxAttempts, registration, false, false);
  }

  /** Returns a claim for the run that an operator requested at the given time. */
  public static JobRequest claimRequested(long requestedMillis) {
    return new JobRequest(Action.CLAIM, requestedMillis, 1, null, true, false);
  }

  public JobRequest asUnfit() {
    return new JobRequest(action, dueMillis, maxAttempts, registration, requested, true);
  }

  /** What the request asks for. Only {@code CLAIM} can be granted. */
  public enum Action {
    READ,
    REGISTER,
    CLAIM,
    SKIP
  }

  /** What the coordinators need to know about a schedule to report a missed run. */
  public record Registration(
      String description, long nextDueMillis, long maxLatenessMillis, long fixedDelayMillis) {}
}
