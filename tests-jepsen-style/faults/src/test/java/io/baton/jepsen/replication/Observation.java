package io.baton.jepsen.replication;

import java.time.Duration;
import java.util.Map;

/**
 * What a fault's procedure saw, apart from pauses and losses.
 *
 * @param refused whether no replica was promoted, so that writes waited for the primary to return
 * @param times further measurements, by their titles
 * @param problem what went wrong, or an empty string
 */
record Observation(boolean refused, Map<String, Duration> times, String problem) {
  static final Observation NONE = new Observation(false, Map.of(), "");
  static final Observation REFUSED = new Observation(true, Map.of(), "");
}
