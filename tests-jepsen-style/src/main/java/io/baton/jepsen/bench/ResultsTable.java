package io.baton.jepsen.bench;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Renders the results as a Markdown table. Each cell has the median, and also the range if there
 * are several values.
 */
record ResultsTable(BenchmarkResults figures, List<String> contenders) {
  ResultsTable(BenchmarkResults figures, Collection<String> contenders) {
    this(figures, List.copyOf(contenders));
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("| workload | ");
    text.append(String.join(" | ", contenders)).append(" | target |");
    before().forEach(name -> text.append(" × ").append(name).append(" |"));
    text.append("\n| --- |").append(" --- |".repeat(contenders.size() + 1 + before().size()));
    text.append('\n');
    for (BenchmarkMetric row : BenchmarkMetric.values()) {
      text.append("| ").append(row.title).append(", ").append(row.unit).append(" | ");
      text.append(
          contenders.stream().map(name -> figure(row, name)).collect(Collectors.joining(" | ")));
      text.append(" | ").append(verdict(row)).append(" |");
      before().forEach(name -> text.append(' ').append(change(row, name)).append(" |"));
      text.append('\n');
    }
    return text.toString();
  }

  /** Returns the names of the additional Baton versions that were measured. */
  private List<String> before() {
    return contenders.stream().filter(name -> name.startsWith("Baton ")).toList();
  }

  /** Formats Baton's result as a multiple of another version's result. */
  private String change(BenchmarkMetric row, String before) {
    double ratio = figures.median(row, "Baton") / figures.median(row, before);
    return Double.isFinite(ratio) ? "%.2f".formatted(ratio) : "–";
  }

  private String figure(BenchmarkMetric row, String contender) {
    List<Double> all = figures.of(row, contender).stream().sorted().toList();
    if (all.isEmpty()) {
      return "–";
    }
    String median = text(figures.median(row, contender));
    return all.size() == 1
        ? median
        : "%s (%s–%s)".formatted(median, text(all.get(0)), text(all.get(all.size() - 1)));
  }

  /** Formats a value with at least three significant digits. */
  static String text(double figure) {
    return figure >= 100 ? "%,.0f".formatted(figure) : "%.3g".formatted(figure);
  }

  private String verdict(BenchmarkMetric row) {
    String rival =
        switch (row.rival) {
          case ETCD -> " × etcd";
          case ZOOKEEPER -> " × ZooKeeper";
          case BEST -> " × best peer";
          case NOBODY -> "";
        };
    String target =
        "%s %.2g%s"
            .formatted(row.better == BenchmarkMetric.Better.LESS ? "≤" : "≥", row.factor, rival);
    double figure = figures.median(row, "Baton");
    double rivals = figures.rival(row);
    if (Double.isNaN(figure) || Double.isNaN(rivals)) {
      return target;
    }
    String verdict = row.isMet(figure, rivals) ? "met" : "not met";
    return rivals > 0
        ? "%s: %.2f, %s".formatted(target, figure / rivals, verdict)
        : target + ": " + verdict;
  }
}
