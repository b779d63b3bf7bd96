package io.baton.jepsen.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Writes results into the file from which the tables of the performance page are generated. */
final class ResultsFile {
  private ResultsFile() {}

  /**
   * Replaces the lines of what was measured, and keeps all others.
   *
   * @param quantile which of a measurement's values the page shows
   */
  static void update(
      Path file, String comparison, BenchmarkResults results, List<String> systems, double quantile)
      throws IOException {
    List<String> lines = new ArrayList<>(Files.readAllLines(file));

    for (BenchmarkMetric metric : BenchmarkMetric.values()) {
      for (String system : systems) {
        List<Double> values = results.of(metric, system);
        if (!values.isEmpty()) {
          String key = String.join("\t", comparison, title(metric), system, "");
          String shown = ResultsTable.text(BenchmarkResults.quantile(quantile, values));
          String line = key + String.join("\t", shown, range(values), "", "yes");
          lines.replaceAll(old -> old.startsWith(key) ? line : old);
          if (!lines.contains(line)) {
            lines.add(line);
          }
        }
      }
    }
    Files.write(file, lines);
  }

  private static String title(BenchmarkMetric metric) {
    return "%s%s (%s)"
        .formatted(
            metric.title.substring(0, 1).toUpperCase(Locale.ROOT),
            metric.title.substring(1),
            metric.unit.replace("/", "1/"));
  }

  private static String range(List<Double> values) {
    return values.size() == 1
        ? ""
        : ResultsTable.text(BenchmarkResults.quantile(0, values))
            + "–"
            + ResultsTable.text(BenchmarkResults.quantile(1, values));
  }
}
