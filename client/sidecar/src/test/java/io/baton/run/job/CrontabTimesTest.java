package io.baton.run.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.job.Schedule;
import java.time.Instant;
import java.time.ZoneId;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CrontabTimesTest {
  /** In 2027, European clocks change at 01:00 UTC on March 28 and October 31. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 0 * * *    | Europe/London | 03-27T12:00 | 28T00:00 28T23:00 29T23:00
          31 1 * * *   | Europe/Berlin | 03-27T12:00 | 28T00:31 28T23:31
          30 2 * * *   | Europe/Berlin | 03-27T12:00 | 28T01:00 29T00:30
          */30 2 * * * | Europe/Berlin | 03-27T12:00 | 29T00:00 29T00:30
          0 */2 * * *  | Europe/Berlin | 03-27T22:00 | 27T23:00 28T02:00
          30 2 * * *   | Europe/Berlin | 10-30T12:00 | 31T00:30 01T01:30
          30 1-3 * * * | Europe/Berlin | 10-30T12:00 | 30T23:30 31T00:30 31T02:30
          0 */2 * * *  | Europe/Berlin | 10-30T23:00 | 31T00:00 31T01:00 31T03:00
          @hourly      | Europe/Berlin | 10-30T23:30 | 31T00:00 31T01:00 31T02:00
          17 * * * *   | Asia/Kolkata  | 10-30T23:30 | 30T23:47 31T00:47
          * 6 1 1 *    | Europe/Berlin | 02-01T00:00 | 01T05:00 01T05:01
          """)
  void predictsCronAcrossChangesOfTheClock(String line, ZoneId zone, String from, String times) {
    Schedule schedule = CronExpression.parse(line).asStartedByCron(zone);
    Instant time = Instant.parse("2027-" + from + ":00Z");
    StringJoiner found = new StringJoiner(" ");
    for (int i = times.split(" ", -1).length; i > 0; i--) {
      time = schedule.next(time).orElseThrow();
      found.add(time.toString().substring(8, 16));
      assertThat(DueTimeWindow.around(time.plusSeconds(2), schedule).dueTime()).isEqualTo(time);
    }
    assertThat(found).hasToString(times);
  }

  @Test
  void theZoneIsPartOfTheScheduleOnlyIfItMatters() {
    ZoneId berlin = ZoneId.of("Europe/Berlin");
    assertThat(CronExpression.parse("*/5 * * * *").asStartedByCron(berlin))
        .hasToString("crontab */5 * * * * (UTC)");
    assertThat(CronExpression.parse("0 6 * * *").asStartedByCron(berlin))
        .hasToString("crontab 0 6 * * * (Europe/Berlin)");
  }
}
