package io.baton.coordinator.service;

import java.util.concurrent.TimeUnit;

/**
 * Limits the number of rounds in flight. A round costs about the same regardless of its size, so a single round in flight is most efficient as long as it commits quickly: new requests accumulate for the next one. If disks or the network are slow, another round may be proposed whenever the newest one has been in flight for a while.
 * @param most the maximum number of rounds in flight
 * @param apartNanos the minimum time between two proposals while a round is in flight
 */
public record InFlightLimit(int most, long apartNanos) {
  /**
   * The limit that coordinators use by default.
   */
  public static final InFlightLimit USUAL = new InFlightLimit(8, TimeUnit.MILLISECONDS.toNanos(25));

  public InFlightLimit {
    if (most < 1 || apartNanos < 0) {
      throw new IllegalArgumentException("invalid in-flight limit: " + most + " rounds (must be at least 1), " + apartNanos + " ns apart (must not be negative)");
    }
  }
}
