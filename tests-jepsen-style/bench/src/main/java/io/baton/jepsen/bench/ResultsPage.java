package io.baton.jepsen.bench;

import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders the results as a self-contained HTML page, with one dot per round on a logarithmic scale
 * for each metric, and throughput and latency curves of the warm-up load. No text is escaped,
 * because all of it comes from this program.
 */
record ResultsPage(
    BenchmarkResults results, ThroughputSeries series, List<String> systems, ResultsTable table) {
  private static final List<String> COLOURS =
      List.of("#0b6e4f", "#c1440e", "#3a5fcd", "#8a6d00", "#7a3e9d");
  private static final double MIN_VALUE = 1e-3;
  private static final int WIDTH = 640;
  private static final int HEIGHT = 200;

  ResultsPage(
      BenchmarkResults results,
      ThroughputSeries series,
      Collection<String> systems,
      ResultsTable table) {
    this(results, series, List.copyOf(systems), table);
  }

  @Override
  public String toString() {
    String rows =
        Stream.of(BenchmarkMetric.values()).map(this::dots).collect(Collectors.joining("\n"));
    return """
    <!doctype html>
    <html lang="en"><head><meta charset="utf-8">
    <title>Baton compared with etcd and ZooKeeper</title>
    <style>
    body { font: 15px/1.5 system-ui, sans-serif; max-width: 60rem; margin: 2rem auto; padding: 0 1rem }
    figure { margin: 1.5rem 0 } svg { max-width: 100%%; height: auto } text { font-size: 12px }
    pre { overflow-x: auto }
    </style></head><body>
    <h1>Baton compared with etcd and ZooKeeper</h1>
    %s
    <p>%s</p>
    %s
    <figure><figcaption>Durable writes per second during the warm-up, 64 in
    flight</figcaption>%s</figure>
    <figure><figcaption>Write latency during the warm-up by percentile, on a
    logarithmic scale</figcaption>%s</figure>
    <h2>Results table</h2><pre>%s</pre>
    </body></html>
    """
        .formatted(new FailoverPlot(results), legend(), rows, throughput(), latencies(), table);
  }

  private String legend() {
    return systems.stream()
        .map(name -> "<b style=\"color: %s\">●</b> %s".formatted(colour(name), name))
        .collect(Collectors.joining(" "));
  }

  private String colour(String system) {
    return COLOURS.get(systems.indexOf(system) % COLOURS.size());
  }

  // ------------------------------------------------------------------ dot plots

  private String dots(BenchmarkMetric metric) {
    List<Double> all = systems.stream().flatMap(c -> results.of(metric, c).stream()).toList();
    if (all.isEmpty()) {
      return "";
    }
    double min = log(BenchmarkResults.quantile(0, all) / 1.2);
    double max = log(BenchmarkResults.quantile(1, all) * 1.2);
    StringBuilder marks = new StringBuilder();
    for (String system : systems) {
      int y = 14 + 18 * systems.indexOf(system);
      for (double value : results.of(metric, system)) {
        long x = Math.round((log(value) - min) / (max - min) * (WIDTH - 100));
        marks.append(
            "<circle cx=\"%d\" cy=\"%d\" r=\"4\" fill=\"%s\"><title>%s</title></circle>"
                .formatted(x, y, colour(system), ResultsTable.text(value)));
      }
      marks.append(
          "<text x=\"%d\" y=\"%d\">%s %s</text>"
              .formatted(
                  WIDTH - 90,
                  y + 4,
                  ResultsTable.text(results.median(metric, system)),
                  metric.unit));
    }
    return "<figure><figcaption>%s</figcaption>%s</figure>"
        .formatted(metric.title, svg(8 + 18 * systems.size(), marks));
  }

  private static double log(double value) {
    return Math.log(Math.max(value, MIN_VALUE));
  }

  // ------------------------------------------------------------------ curves

  private String throughput() {
    double max = maxOf(load -> load.countsPerSecond().stream().map(Integer::doubleValue).toList());
    return curves(
        load -> load.countsPerSecond().stream().map(count -> count / max).toList(),
        "%,.0f /s".formatted(max));
  }

  private String latencies() {
    double max = maxOf(ThroughputSeries.Load::millis);
    double min = max / 10_000;
    return curves(
        load ->
            load.millis().stream()
                .map(millis -> Math.log(Math.max(millis, min) / min) / Math.log(max / min))
                .toList(),
        "%s ms".formatted(ResultsTable.text(max)));
  }

  private double maxOf(Function<ThroughputSeries.Load, List<Double>> values) {
    return systems.stream()
        .flatMap(system -> series.of(system).stream())
        .flatMap(load -> values.apply(load).stream())
        .mapToDouble(Double::doubleValue)
        .max()
        .orElse(1);
  }

  /**
   * Draws one curve for each load.
   *
   * @param heights returns the curve's values, scaled to the range from 0 to 1
   * @param top the label for the height 1
   */
  private String curves(Function<ThroughputSeries.Load, List<Double>> heights, String top) {
    StringBuilder curves = new StringBuilder();
    for (String system : systems) {
      series.of(system).forEach(load -> curves.append(curve(heights.apply(load), colour(system))));
    }
    return svg(HEIGHT, curves.append("<text x=\"0\" y=\"12\">%s</text>".formatted(top)));
  }

  private static String curve(List<Double> heights, String colour) {
    StringBuilder points = new StringBuilder();
    for (int i = 0; i < heights.size(); i++) {
      int x = WIDTH * i / Math.max(1, heights.size() - 1);
      long y = HEIGHT - Math.round((HEIGHT - 20.0) * heights.get(i));
      points.append(x).append(',').append(y).append(' ');
    }
    return "<polyline fill=\"none\" stroke=\"%s\" points=\"%s\"/>"
        .formatted(colour, points.toString().strip());
  }

  private static String svg(int height, CharSequence marks) {
    return "<svg viewBox=\"0 0 %d %d\" width=\"%d\" height=\"%d\">%s</svg>"
        .formatted(WIDTH, height, WIDTH, height, marks);
  }
}
