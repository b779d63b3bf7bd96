package io.baton.example.billing;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testkit.FakeJobRun;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Calls a job's method without Spring, with a run from the test kit. */
class ReportJobTest {
  private static class Reports implements ReportRepository {
    @Override
    public long sumOfBalances() {
      return -900;
    }

    @Override
    public DailyReport save(DailyReport report) {
      return report;
    }
  }

  @Test
  void aReportIsForTheDayOfItsDueTime() {
    ReportJob job = new ReportJob(new Reports());

    DailyReport report = job.write(FakeJobRun.dueAt(Instant.parse("2030-01-01T06:00:00Z")));

    assertThat(report.getReportedFor()).isEqualTo("2030-01-01");
    assertThat(report.getBalanceCents()).isEqualTo(-900);
  }
}
