package io.baton.health;

import io.baton.proto.v1.MeasuredRange;

/**
 * A reading of a coordinator's clocks, taken between sending a request and receiving its response.
 *
 * @param sentNanos when the request was sent, on the same local monotonic clock as {@code
 *     receivedNanos}
 * @param sentWallMillis when the request was sent, on the local wall clock
 * @param monotonicNanos the coordinator's monotonic clock
 */
public record ClockReading(
    long sentNanos, long receivedNanos, long sentWallMillis, long wallMillis, long monotonicNanos) {
  /** Returns the round-trip time, which bounds the error of the reading. */
  public long roundTripNanos() {
    return receivedNanos - sentNanos;
  }

  /** Returns by how much the coordinator's wall clock is ahead of the local one. */
  public MeasuredRange aheadMillis() {
    double upperBound = (double) (wallMillis - sentWallMillis);
    return MeasuredRange.newBuilder()
        .setLow(upperBound - roundTripNanos() / 1e6)
        .setHigh(upperBound)
        .build();
  }

  /**
   * Returns by how much the coordinator's monotonic clock has run faster than the local one since
   * an earlier reading.
   */
  public MeasuredRange fasterPercentSince(ClockReading first) {
    long remoteNanos = monotonicNanos - first.monotonicNanos;
    long longest = receivedNanos - first.sentNanos;
    long shortest = sentNanos - first.receivedNanos;
    return MeasuredRange.newBuilder()
        .setLow(100.0 * remoteNanos / longest - 100)
        .setHigh(100.0 * remoteNanos / shortest - 100)
        .build();
  }
}
