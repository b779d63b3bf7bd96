package io.baton.jepsen.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ResultsPageTest {
  private static final Latencies LOAD =
      new Latencies(List.of(new Latencies.Sample(1, 1_000_000)), 1);

  @Test
  void drawsCurvesOnlyForTheSystemsInTheLegend() {
    BenchmarkResults results = new BenchmarkResults();
    ThroughputSeries series = new ThroughputSeries();
    series.add("Baton", LOAD);
    List<String> systems = List.of("Baton", "etcd");
    ResultsPage page =
        new ResultsPage(results, series, systems, new ResultsTable(results, systems));
    String before = page.toString();

    series.add("Baton with TLS", LOAD);

    assertThat(page.toString()).contains("<polyline").isEqualTo(before);
  }
}
