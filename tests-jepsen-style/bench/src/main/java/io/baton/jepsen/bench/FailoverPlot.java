package io.baton.jepsen.bench;

import java.util.List;

/**
 * Draws the failover times as an SVG image, with a bar for each median and a dot for each trial.
 */
record FailoverPlot(BenchmarkResults results) {
  private static final int LEFT = 250;
  private static final int BARS_WIDTH = 400;
  private static final int TOP = 44;
  private static final int ROW_HEIGHT = 34;
  private static final List<Row> ROWS =
      List.of(
          new Row("Baton, explicit witness", BenchmarkMetric.FAILOVER_WITNESS, "Baton"),
          new Row("Baton, TTL 5 s", BenchmarkMetric.FAILOVER_DEFAULT, "Baton"),
          new Row("etcd, TTL 5 s", BenchmarkMetric.FAILOVER_DEFAULT, "etcd"),
          new Row("ZooKeeper, timeout 5 s", BenchmarkMetric.FAILOVER_DEFAULT, "ZooKeeper"),
          new Row("etcd, TTL 2 s", BenchmarkMetric.FAILOVER, "etcd"),
          new Row("ZooKeeper, timeout 4 s", BenchmarkMetric.FAILOVER, "ZooKeeper"));

  private record Row(String label, BenchmarkMetric metric, String system) {}

  @Override
  public String toString() {
    List<Row> rows = ROWS.stream().filter(row -> !seconds(row).isEmpty()).toList();
    double longest = rows.stream().flatMap(row -> seconds(row).stream()).reduce(1.0, Math::max);
    double pixelsPerSecond = BARS_WIDTH / Math.ceil(longest);
    int bottom = TOP + ROW_HEIGHT * rows.size();
    StringBuilder marks = new StringBuilder();
    for (int second = 0; second <= Math.ceil(longest); second++) {
      long x = LEFT + Math.round(second * pixelsPerSecond);
      marks.append(
          """
          <path d="M%d %dV%d" stroke="#ddd"/><text x="%d" y="%d" text-anchor="middle">%d s</text>
          """
              .formatted(x, TOP, bottom, x, bottom + 18, second));
    }
    for (int i = 0; i < rows.size(); i++) {
      marks.append(draw(rows.get(i), TOP + ROW_HEIGHT * i + ROW_HEIGHT / 2, pixelsPerSecond));
    }
    return """
    <svg xmlns="http://www.w3.org/2000/svg" width="740" height="%d" font-family="sans-serif" font-size="14">
    <rect width="100%%" height="100%%" fill="#fff"/>
    <text x="16" y="26" font-weight="bold">Failover after kill -9 of the active process (bars: medians, dots: trials)</text>
    %s</svg>
    """
        .formatted(bottom + 30, marks);
  }

  private List<Double> seconds(Row row) {
    return results.of(row.metric(), row.system());
  }

  private String draw(Row row, int y, double pixelsPerSecond) {
    double median = results.median(row.metric(), row.system());
    StringBuilder marks =
        new StringBuilder(
            """
            <text x="16" y="%d">%s</text><text x="724" y="%d" text-anchor="end">%s s</text>
            <rect x="%d" y="%d" width="%d" height="20" fill="#8fc1e3"/>
            """
                .formatted(
                    y + 5,
                    row.label(),
                    y + 5,
                    ResultsTable.text(median),
                    LEFT,
                    y - 10,
                    Math.round(median * pixelsPerSecond)));
    for (double trial : seconds(row)) {
      marks.append(
          """
          <circle cx="%d" cy="%d" r="3" fill="#123" opacity=".6"/>
          """
              .formatted(LEFT + Math.round(trial * pixelsPerSecond), y));
    }
    return marks.toString();
  }
}
