package io.baton.cli.doctor;

import java.util.OptionalLong;

/**
 * A coordinator's clocks, read at some moment between two of this machine's.
 *
 * @param sentNanos by this machine's monotonic clock, as {@code receivedNanos}
 * @param sentWallMillis by this machine's wall clock
 * @param monotonicNanos empty where the coordinator is too old to tell it
 */
public record ClockReading(
    long sentNanos,
    long receivedNanos,
    long sentWallMillis,
    long wallMillis,
    OptionalLong monotonicNanos) {
  /** The shorter, the more exact is the reading. */
  public long roundTripNanos() {
    return receivedNanos - sentNanos;
  }
}
