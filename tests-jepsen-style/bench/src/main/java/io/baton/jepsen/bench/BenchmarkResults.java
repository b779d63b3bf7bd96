package io.baton.jepsen.bench;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Holds the measured values for each metric and system, usually one per round. Not thread-safe. */
final class BenchmarkResults {
  private final Map<BenchmarkMetric, Map<String, List<Double>>> all =
      new EnumMap<>(BenchmarkMetric.class);

  void add(BenchmarkMetric metric, String system, double value) {
    all.computeIfAbsent(metric, _ -> new LinkedHashMap<>())
        .computeIfAbsent(system, _ -> new ArrayList<>())
        .add(value);
  }

  /** Returns a consumer that adds a system's values, and prints them because a run is long. */
  BiConsumer<BenchmarkMetric, Double> recorder(String system) {
    return (metric, value) -> {
      add(metric, system, value);
      System.out.printf(
          "%s: %s %s, %s%n", system, ResultsTable.text(value), metric.unit, metric.title);
    };
  }

  /**
   * Returns the values in the order of measurement, or an empty list if the metric was not
   * measured.
   */
  List<Double> of(BenchmarkMetric metric, String system) {
    return all.getOrDefault(metric, Map.of()).getOrDefault(system, List.of());
  }

  double median(BenchmarkMetric metric, String system) {
    return quantile(0.5, of(metric, system));
  }

  /** Returns the better of etcd's and ZooKeeper's medians, or NaN if one was not measured. */
  double bestOfPeers(BenchmarkMetric metric) {
    double etcd = median(metric, "etcd");
    double zooKeeper = median(metric, "ZooKeeper");
    return metric.better == BenchmarkMetric.PreferredDirection.LESS
        ? Math.min(etcd, zooKeeper)
        : Math.max(etcd, zooKeeper);
  }

  /** Returns the given quantile of the values, or NaN if there are none. */
  static double quantile(double quantile, List<Double> values) {
    List<Double> sorted = values.stream().sorted().toList();
    int index = (int) Math.ceil(quantile * sorted.size()) - 1;
    return sorted.isEmpty() ? Double.NaN : sorted.get(Math.max(0, index));
  }
}
