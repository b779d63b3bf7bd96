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
    BenchmarkResults figures,
    ThroughputSeries series,
    List<String> contenders,
    ResultsTable table) {
  private static final List<String> COLOURS =
      List.of("#0b6e4f", "#c1440e", "#3a5fcd", "#8a6d00", "#7a3e9d");
  private static final double LEAST = 1e-3;
  private static final int WIDTH = 640;
  private static final int HEIGHT = 200;

  ResultsPage(
      BenchmarkResults figures,
      ThroughputSeries series,
      Collection<String> contenders,
      ResultsTable table) {
    this(figures, series, List.copyOf(contenders), table);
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
    <p>%s</p>
    %s
    <figure><figcaption>Durable writes per second during the warm-up, 64 in
    flight</figcaption>%s</figure>
    <figure><figcaption>Write latency during the warm-up by percentile, on a
    logarithmic scale</figcaption>%s</figure>
    <h2>Results table</h2><pre>%s</pre>
    </body></html>
    """
        .formatted(legend(), rows, throughput(), latencies(), table);
  }

  private String legend() {
    return contenders.stream()
        .map(name -> "<b style=\"color: %s\">●</b> %s".formatted(colour(name), name))
        .collect(Collectors.joining(" "));
  }

  private String colour(String contender) {
    return COLOURS.get(contenders.indexOf(contender) % COLOURS.size());
  }

  // ------------------------------------------------------------------ dot plots

  private String dots(BenchmarkMetric row) {
    List<Double> all = contenders.stream().flatMap(c -> figures.of(row, c).stream()).toList();
    if (all.isEmpty()) {
      return "";
    }
    double least = log(BenchmarkResults.share(0, all) / 1.2);
    double most = log(BenchmarkResults.share(1, all) * 1.2);
    StringBuilder marks = new StringBuilder();
    for (String contender : contenders) {
      int y = 14 + 18 * contenders.indexOf(contender);
      for (double figure : figures.of(row, contender)) {
        long x = Math.round((log(figure) - least) / (most - least) * (WIDTH - 100));
        marks.append(
            "<circle cx=\"%d\" cy=\"%d\" r=\"4\" fill=\"%s\"><title>%s</title></circle>"
                .formatted(x, y, colour(contender), ResultsTable.text(figure)));
      }
      marks.append(
          "<text x=\"%d\" y=\"%d\">%s %s</text>"
              .formatted(
                  WIDTH - 90, y + 4, ResultsTable.text(figures.median(row, contender)), row.unit));
    }
    return "<figure><figcaption>%s</figcaption>%s</figure>"
        .formatted(row.title, svg(8 + 18 * contenders.size(), marks));
  }

  private static double log(double figure) {
    return Math.log(Math.max(figure, LEAST));
  }

  // ------------------------------------------------------------------ curves

  private String throughput() {
    double most = greatest(load -> load.eachSecond().stream().map(Integer::doubleValue).toList());
    return curves(
        load -> load.eachSecond().stream().map(count -> count / most).toList(),
        "%,.0f /s".formatted(most));
  }

  private String latencies() {
    double most = greatest(ThroughputSeries.Load::millis);
    double least = most / 10_000;
    return curves(
        load ->
            load.millis().stream()
                .map(millis -> Math.log(Math.max(millis, least) / least) / Math.log(most / least))
                .toList(),
        "%s ms".formatted(ResultsTable.text(most)));
  }

  private double greatest(Function<ThroughputSeries.Load, List<Double>> values) {
    return series.rounds().values().stream()
        .flatMap(List::stream)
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
    series
        .rounds()
        .forEach(
            (contender, loads) ->
                loads.forEach(
                    load -> curves.append(curve(heights.apply(load), colour(contender)))));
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
