package io.baton.agent.internal.protocol;

import org.jspecify.annotations.Nullable;

/**
 * A request that reads or changes the run record of a job. It is sent as part of a lock request.
 * See {@code JobRequest} in session.proto.
 *
 * @param registration the schedule to register, or null to keep the registered one
 */
public record JobRequest(
    Action action, long dueMillis, int maxAttempts, @Nullable Registration registration) {
  public static final JobRequest READ = new JobRequest(Action.READ, 0, 0, null);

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
