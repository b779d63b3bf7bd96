package io.baton.coordinator.rpc.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class PathReportsTest {
  private long seconds;
  private final PathReports reports = new PathReports(() -> TimeUnit.SECONDS.toNanos(seconds));

  @Test
  void aReportCountsOnlyAfterTheAgentHadTimeToReachTheRunningCoordinator() {
    report(100, List.of("n2", "unknown"), List.of("n1"));
    report(35, List.of("n2", "unknown"), List.of("n1", "n2"));
    assertThat(reports.confirmed(7)).isEmpty();

    report(10, List.of("n2", "unknown"), List.of("n1", "n2"));
    assertThat(reports.confirmed(7)).containsExactly("n2");

    report(1, List.of(), List.of("n1", "n2"));
    assertThat(reports.confirmed(7)).isEmpty();
  }

  private void report(int times, List<String> unreachable, List<String> running) {
    for (int i = 0; i < times; i++, seconds++) {
      reports.onReport(7, unreachable, () -> running);
    }
  }
}
