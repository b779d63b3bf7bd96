package io.baton.jepsen.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ResultsTableTest {
  private final BenchmarkResults results = new BenchmarkResults();

  @Test
  void aRowShowsMediansWithTheirRangeAndTheRatioToTheBestPeer() {
    for (double millis : List.of(9.0, 4.0, 5.0)) {
      results.add(BenchmarkMetric.HANDOVER, "Baton", millis);
    }
    results.add(BenchmarkMetric.HANDOVER, "etcd", 10);
    results.add(BenchmarkMetric.HANDOVER, "ZooKeeper", 4);

    assertThat(row("planned handover, p50, warm"))
        .isEqualTo("| planned handover, p50, warm, ms | 5.00 (4.00–9.00) | 10.0 | 4.00 | 1.25 |");
  }

  @Test
  void comparesWithTheHighestValueIfHigherIsBetter() {
    results.add(BenchmarkMetric.READS, "Baton", 18_000);
    results.add(BenchmarkMetric.READS, "etcd", 12_000);
    results.add(BenchmarkMetric.READS, "ZooKeeper", 3_000);

    assertThat(row("linearizable reads, 256 in flight, warm"))
        .endsWith("| 18,000 | 12,000 | 3,000 | 1.50 |");
  }

  /**
   * A negative value means that the other system expired sessions early, so a ratio would be
   * meaningless.
   */
  @Test
  void omitsTheRatioIfTheBestOtherValueIsNegative() {
    results.add(BenchmarkMetric.EXPIRY, "Baton", 3.5);
    results.add(BenchmarkMetric.EXPIRY, "etcd", -0.5);
    results.add(BenchmarkMetric.EXPIRY, "ZooKeeper", 2.2);

    assertThat(row("time beyond the TTL to expire 5,000 sessions")).endsWith("| 2.20 | – |");
  }

  @Test
  void aFailoverThatDidNotHappenIsNeverAndHasNoRatio() {
    results.add(BenchmarkMetric.HOLDER_DEADLOCKED, "Baton", 7);
    results.add(BenchmarkMetric.HOLDER_DEADLOCKED, "etcd", Double.POSITIVE_INFINITY);
    results.add(BenchmarkMetric.HOLDER_DEADLOCKED, "ZooKeeper", Double.POSITIVE_INFINITY);

    assertThat(row("holder deadlocks"))
        .endsWith("observed for 90 s, s | 7.00 | never | never | – |");
  }

  @Test
  void showsTheRatioToAnotherBatonVersion() {
    results.add(BenchmarkMetric.READS, "Baton", 18_000);
    results.add(BenchmarkMetric.READS, "Baton 5fbe061", 12_000);

    String table = new ResultsTable(results, List.of("Baton", "Baton 5fbe061")).toString();

    assertThat(table)
        .startsWith("| workload | Baton | Baton 5fbe061 | × best peer | × Baton 5fbe061 |");
    assertThat(table).contains("| 18,000 | 12,000 | – | 1.50 |");
  }

  @Test
  void omitsTheRatioWithoutMeasurementsToCompareWith() {
    results.add(BenchmarkMetric.READS, "Baton", 18_000);

    assertThat(row("linearizable reads, 256 in flight, warm")).endsWith("| 18,000 | – | – | – |");
  }

  private String row(String title) {
    return new ResultsTable(results, List.of("Baton", "etcd", "ZooKeeper"))
        .toString()
        .lines()
        .filter(line -> line.startsWith("| " + title))
        .findFirst()
        .orElseThrow();
  }
}
