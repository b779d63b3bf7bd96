package io.baton.jepsen.bench;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Holds the measured values for each metric and system, usually one per round. Not thread-safe. */
final class BenchmarkResults {
  private final Map<BenchmarkMetric, Map<String, List<Double>>> all =
      new EnumMap<>(BenchmarkMetric.class);

  void add(BenchmarkMetric row, String contender, double figure) {
    all.computeIfAbsent(row, unused -> new LinkedHashMap<>())
        .computeIfAbsent(contender, unused -> new ArrayList<>())
        .add(figure);
  }

  /**
   * Returns the values in the order of measurement, or an empty list if the metric was not
   * measured.
   */
  List<Double> of(BenchmarkMetric row, String contender) {
    return all.getOrDefault(row, Map.of()).getOrDefault(contender, List.of());
  }

  double median(BenchmarkMetric row, String contender) {
    return share(0.5, of(row, contender));
  }

  /** Returns the median that Baton's median is compared with, or NaN if it was not measured. */
  double rival(BenchmarkMetric row) {
    double etcd = median(row, "etcd");
    double keeper = median(row, "ZooKeeper");
    double best =
        row.better == BenchmarkMetric.Better.LESS ? Math.min(etcd, keeper) : Math.max(etcd, keeper);
    return switch (row.rival) {
      case ETCD -> etcd;
      case ZOOKEEPER -> keeper;
      case BEST -> best;
      case NOBODY -> 1;
    };
  }

  /** Returns the given quantile of the values, or NaN if there are none. */
  static double share(double share, List<Double> values) {
    List<Double> sorted = values.stream().sorted().toList();
    int place = (int) Math.ceil(share * sorted.size()) - 1;
    return sorted.isEmpty() ? Double.NaN : sorted.get(Math.max(0, place));
  }
}
