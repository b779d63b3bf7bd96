package io.baton.jepsen.report;

/**
 * The time interval of a fault, in nanoseconds since the start of the run.
 *
 * @param fault the kind of fault, such as {@code isolate}, by which faults are counted and coloured
 * @param detail the fault's target and severity, such as {@code n2}; may be empty
 */
public record FaultBand(String fault, String detail, long fromNanos, long untilNanos) {
  public FaultBand {
    RunTimeline.requireOrder(fromNanos, untilNanos);
  }
}
