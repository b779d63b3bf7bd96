package io.baton.jepsen.bench;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Renders the results as a Markdown table. Each cell has the median, and also the range if there
 * are several values.
 */
record ResultsTable(BenchmarkResults results, List<String> systems) {
  ResultsTable(BenchmarkResults results, Collection<String> systems) {
    this(results, List.copyOf(systems));
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("| workload | ");
    text.append(String.join(" | ", systems)).append(" | × best peer |");
    baseline().forEach(name -> text.append(" × ").append(name).append(" |"));
    text.append("\n| --- |").append(" --- |".repeat(systems.size() + 1 + baseline().size()));
    text.append('\n');
    for (BenchmarkMetric metric : BenchmarkMetric.values()) {
      if (systems.stream().allMatch(name -> results.of(metric, name).isEmpty())) {
        continue;
      }
      text.append("| ").append(metric.title).append(", ").append(metric.unit).append(" | ");
      text.append(
          systems.stream()
              .map(name -> measurement(metric, name))
              .collect(Collectors.joining(" | ")));
      text.append(" | ").append(ratio(metric, results.bestOfPeers(metric))).append(" |");
      for (String name : baseline()) {
        text.append(' ').append(ratio(metric, results.median(metric, name))).append(" |");
      }
      text.append('\n');
    }
    return text.toString();
  }

  /** Returns the names of the additional Baton versions that were measured. */
  private List<String> baseline() {
    return systems.stream().filter(name -> name.startsWith("Baton ")).toList();
  }

  /** Formats Baton's result as a multiple of another result, if that is positive and finite. */
  private String ratio(BenchmarkMetric metric, double other) {
    double ratio = results.median(metric, "Baton") / other;
    return other > 0 && Double.isFinite(other) && Double.isFinite(ratio)
        ? "%.2f".formatted(ratio)
        : "–";
  }

  private String measurement(BenchmarkMetric metric, String system) {
    List<Double> all = results.of(metric, system).stream().sorted().toList();
    if (all.isEmpty()) {
      return "–";
    }
    String median = text(results.median(metric, system));
    return all.size() == 1
        ? median
        : "%s (%s–%s)".formatted(median, text(all.get(0)), text(all.get(all.size() - 1)));
  }

  /** Formats a value with at least three significant digits. An infinite time is "never". */
  static String text(double measurement) {
    if (measurement == Double.POSITIVE_INFINITY) {
      return "never";
    }
    return measurement >= 100 ? "%,.0f".formatted(measurement) : "%.3g".formatted(measurement);
  }
}
