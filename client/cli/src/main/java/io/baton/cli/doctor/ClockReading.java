package io.baton.cli.doctor;

import java.util.OptionalLong;

/**
 * A reading of a coordinator's clocks, taken between sending a request and receiving its response.
 *
 * @param sentNanos when the request was sent, on the same local monotonic clock as {@code
 *     receivedNanos}
 * @param sentWallMillis when the request was sent, on the local wall clock
 * @param monotonicNanos the coordinator's monotonic clock, or empty if its version does not report
 *     it
 */
public record ClockReading(
    long sentNanos,
    long receivedNanos,
    long sentWallMillis,
    long wallMillis,
    OptionalLong monotonicNanos) {
  /** Returns the round-trip time, which bounds the error of the reading. */
  public long roundTripNanos() {
    return receivedNanos - sentNanos;
  }
}
