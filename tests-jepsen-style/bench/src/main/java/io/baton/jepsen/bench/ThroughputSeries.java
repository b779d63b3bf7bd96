package io.baton.jepsen.bench;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Records the throughput and latency of the warm-up load, in which many clients write concurrently.
 * Keeps one series per system and round.
 */
final class ThroughputSeries {
  private final Map<String, List<Load>> rounds = new LinkedHashMap<>();

  /**
   * The series of one warm-up.
   *
   * @param countsPerSecond the number of writes in each second
   * @param millis the latency percentiles from 0 to 100, in milliseconds
   */
  record Load(List<Integer> countsPerSecond, List<Double> millis) {
    Load {
      countsPerSecond = List.copyOf(countsPerSecond);
      millis = List.copyOf(millis);
    }
  }

  void add(String system, Latencies load) {
    List<Double> sorted =
        load.samples().stream().map(sample -> sample.latencyNanos() / 1e6).sorted().toList();
    List<Double> millis =
        IntStream.rangeClosed(0, 100)
            .mapToObj(percent -> sorted.get((sorted.size() - 1) * percent / 100))
            .toList();
    rounds
        .computeIfAbsent(system, _ -> new ArrayList<>())
        .add(new Load(load.countsPerSecond(), millis));
  }

  /** Returns the system's series, one per round. */
  List<Load> of(String system) {
    return List.copyOf(rounds.getOrDefault(system, List.of()));
  }
}
