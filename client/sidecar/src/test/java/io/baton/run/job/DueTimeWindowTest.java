package io.baton.run.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.job.Schedule;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DueTimeWindowTest {
  /** February 2027 begins on a Monday. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 3 * * *       | 2027-02-02T03:00:00Z | 2027-02-02T03:00:00Z
          0 3 * * *       | 2027-02-02T02:59:55Z | 2027-02-02T03:00:00Z
          0 3 * * *       | 2027-02-02T02:59:00Z | 2027-02-01T03:00:00Z
          0 3 * * *       | 2027-02-02T23:00:00Z | 2027-02-02T03:00:00Z
          * * * * *       | 2027-02-02T03:00:45Z | 2027-02-02T03:00:00Z
          * * * * *       | 2027-02-02T03:00:57Z | 2027-02-02T03:01:00Z
          */10 * * * * *  | 2027-02-02T03:00:07Z | 2027-02-02T03:00:00Z
          0 6 * * mon-fri | 2027-02-07T23:00:00Z | 2027-02-05T06:00:00Z
          @monthly        | 2027-02-28T23:59:58Z | 2027-03-01T00:00:00Z
          * * * 1 *       | 2027-12-01T00:00:00Z | 2027-01-31T23:59:00Z
          0 0 29 2 *      | 2027-12-01T00:00:00Z | 2024-02-29T00:00:00Z
          """)
  void aStartIsForTheLatestDueTimeUnlessItIsSecondsEarly(String line, Instant start, Instant due) {
    Schedule schedule = CronExpression.parse(line).asStartedByCron(ZoneOffset.UTC);
    assertThat(DueTimeWindow.around(start, schedule).dueTime()).isEqualTo(due);
  }
}
