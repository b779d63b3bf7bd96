package io.baton.coordinator.condition;

import io.baton.health.ClockReading;
import io.baton.proto.v1.ClockDeviation;
import io.baton.proto.v1.MeasuredRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Compares a peer's clocks with the local ones, from the reports that the leader polls anyway. The
 * result covers three readings, so a single jump or pause of a machine is no deviation. Not
 * thread-safe.
 */
final class PeerClock {
  private static final int READINGS = 3;

  /** Long enough for a round trip of 10 ms to blur a rate by only 0.1%. */
  private static final long MIN_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final List<ClockReading> readings = new ArrayList<>();
  private long process;

  /** Adds a reading. The peer's start time identifies its process, and so its monotonic clock. */
  void add(long startedMillis, ClockReading reading) {
    if (startedMillis != process) {
      process = startedMillis;
      readings.clear();
    }
    if (readings.isEmpty()
        || reading.sentNanos() - readings.get(readings.size() - 1).receivedNanos()
            >= MIN_INTERVAL_NANOS) {
      readings.add(reading);
    }
    if (readings.size() > READINGS) {
      readings.remove(0);
    }
  }

  Optional<ClockDeviation> deviation() {
    if (readings.size() < READINGS) {
      return Optional.empty();
    }
    ClockReading middle = readings.get(1);
    return Optional.of(
        ClockDeviation.newBuilder()
            .setAheadMillis(
                readings.stream()
                    .map(ClockReading::aheadMillis)
                    .reduce(PeerClock::span)
                    .orElseThrow())
            .setFasterPercent(
                span(
                    middle.fasterPercentSince(readings.get(0)),
                    readings.get(2).fasterPercentSince(middle)))
            .build());
  }

  private static MeasuredRange span(MeasuredRange one, MeasuredRange other) {
    return MeasuredRange.newBuilder()
        .setLow(Math.min(one.getLow(), other.getLow()))
        .setHigh(Math.max(one.getHigh(), other.getHigh()))
        .build();
  }
}
