package io.baton.jepsen.report;

/**
 * Marks a violation on the timeline. Times are nanoseconds since the start of the run.
 *
 * @param checker the name of the {@link CheckSummary} whose checker found the violation
 * @param text a description of the violation
 * @param untilNanos the end of the violation; equal to {@code atNanos} if it has no duration
 */
public record ViolationMark(String checker, String text, long atNanos, long untilNanos) {
  public ViolationMark {
    RunTimeline.requireOrder(atNanos, untilNanos);
  }
}
