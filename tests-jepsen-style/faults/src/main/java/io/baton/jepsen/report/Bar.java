package io.baton.jepsen.report;

/**
 * A time interval in a {@link Lane}. Times are nanoseconds since the start of the run.
 *
 * @param label a short text such as {@code epoch 1234}, which is shown if it fits; may be empty
 * @param tooltip the text to show on hover; may be empty
 */
public record Bar(long fromNanos, long untilNanos, BarKind kind, String label, String tooltip) {
  public Bar {
    RunTimeline.requireOrder(fromNanos, untilNanos);
  }
}
