package io.baton.jepsen.bench;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What was measured: for each row and contender one figure a round. One thread. */
final class BenchmarkResults {
  private final Map<BenchmarkMetric, Map<String, List<Double>>> all =
      new EnumMap<>(BenchmarkMetric.class);

  void add(BenchmarkMetric row, String contender, double figure) {
    all.computeIfAbsent(row, unused -> new LinkedHashMap<>())
        .computeIfAbsent(contender, unused -> new ArrayList<>())
        .add(figure);
  }

  /** One figure a round, in their order; none where it was not measured. */
  List<Double> of(BenchmarkMetric row, String contender) {
    return all.getOrDefault(row, Map.of()).getOrDefault(contender, List.of());
  }

  double median(BenchmarkMetric row, String contender) {
    return share(0.5, of(row, contender));
  }

  /** The median that Baton's is judged by; NaN where it was not measured. */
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

  /** The value that this share of all does not exceed; NaN of none. */
  static double share(double share, List<Double> values) {
    List<Double> sorted = values.stream().sorted().toList();
    int place = (int) Math.ceil(share * sorted.size()) - 1;
    return sorted.isEmpty() ? Double.NaN : sorted.get(Math.max(0, place));
  }
}
