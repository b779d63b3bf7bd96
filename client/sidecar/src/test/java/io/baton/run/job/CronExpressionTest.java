package io.baton.run.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.baton.agent.job.Schedule;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class CronExpressionTest {
  /** February 2027 begins on a Monday. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 0 * * 0         | 7 14 21 28 7
          0 0 * * 7         | 7 14 21 28 7
          @weekly           | 7 14 21 28 7
          0 0 * * Mon-FRI   | 1 2 3 4 5 8
          0 0 * * 5-7       | 5 6 7 12
          0 0 * * 0-7       | 1 2 3 4 5 6 7 8
          0 0 * * 1-7       | 1 2 3 4 5 6 7 8
          0 0 * * sun-tue   | 1 2 7 8
          0 0 * * sat,sun   | 6 7 13
          0 0 * * */2       | 2 4 6 7 9
          0 0 * * 1-7/3     | 1 4 7 8
          0 0 * * 1-5/2,6   | 1 3 5 6 8
          0 0 */10 * *      | 1 11 21 1 11 21 31 1
          0 0 2-31/14 * *   | 2 16 2 16 30
          0 0 29-31 * *     | 29 30 31 29 30 29
          0 0 1,15 * 5      | 1 5 12 15 19
          0 0 30 2 1        | 1 8 15 22 7
          0 0 */2 * 1       | 1 15 1 15 29
          0 0 1-7 * */7     | 7 7 4 2
          0 7 */100,1-7 * MON | 1 1 5 3
          0 0 * * sat-sun   | 6 7 13
          0 0 * * 5-1,3     | 3 10
          0 0 * * 5#3       | 5 12 19
          """)
  void selectsDaysAsCrontabDoes(String expression, String days) {
    CronExpression cron = CronExpression.parse(expression);
    LocalDateTime time = LocalDateTime.parse("2027-01-31T12:00");
    StringJoiner found = new StringJoiner(" ");
    for (int i = days.split(" ", -1).length; i > 0; i--) {
      time = cron.next(time).orElseThrow();
      found.add(Integer.toString(time.getDayOfMonth()));
    }
    assertThat(found).hasToString(days);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          * * * * * *       | 2027-01-01T00:00:00.500 | 2027-01-01T00:00:01
          */20 * * * * *    | 2027-01-01T00:00:19.999 | 2027-01-01T00:00:20
          */7 * * * *       | 2027-01-01T00:56        | 2027-01-01T01:00
          */60 * * * *      | 2027-01-01T00:01        | 2027-01-01T01:00
          */90 * * * *      | 2027-01-01T00:01        | 2027-01-01T01:00
          5/20 * * * *      | 2027-01-01T00:25        | 2027-01-01T00:45
          0 22-6,12 * * *   | 2027-01-01T12:00        | 2027-01-02T12:00
          007 09 * * *      | 2027-01-01T00:00        | 2027-01-01T09:07
          0 0 29 2 */7      | 2088-02-29T00:00        | 2128-02-29T00:00
          0 */24 * * *      | 2027-01-01T00:00        | 2027-01-02T00:00
          */60 0 0 * * *    | 2027-01-01T00:00        | 2027-01-02T00:00
          5-50/20 9 * * *   | 2027-01-01T09:45        | 2027-01-02T09:05
          0 0 1 */5 *       | 2027-01-01T00:00        | 2027-06-01T00:00
          0 0 1 jul *       | 2027-01-31T00:00        | 2027-07-01T00:00
          0 6 29 feb *      | 2028-02-29T06:00        | 2032-02-29T06:00
          """)
  void findsTheNextWholeSecond(String expression, LocalDateTime after, LocalDateTime next) {
    assertThat(CronExpression.parse(expression).next(after)).contains(next);
  }

  @Test
  void aDailyTimeIsDueOnceOnTheDaysOfDaylightSavingChanges() {
    Schedule daily = CronExpression.parse(" 30\t2 * * * ").inZone(ZoneId.of("Europe/Berlin"));

    assertThat(daily.description()).isEqualTo("cron 30 2 * * * (Europe/Berlin)");
    assertThat(daily.next(Instant.parse("2027-03-27T12:00:00Z")))
        .contains(Instant.parse("2027-03-28T01:00:00Z"));
    assertThat(daily.next(Instant.parse("2027-10-31T00:30:00Z")))
        .contains(Instant.parse("2027-11-01T01:30:00Z"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "* * * *",
        "@reboot",
        "60 * * * *",
        "*/0 * * * *",
        "0 0 L * *",
        "0 0 * * 8",
        "0 0 * * x",
        "1- * * * *",
        "1, * * * *",
        "*/ * * * *",
        "5-64/30 * * * *",
        "0 0 0 * *",
        "0 0 * * monday",
        "0 0 * * ?"
      })
  void rejectsAnExpressionThatCronRejects(String expression) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> CronExpression.parse(expression))
        .withMessageStartingWith("'" + expression + "' ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 22-6 * * * | to wrap around, write 22-23,0-6
          0 0 * * 5-1  | selects no day of the week
          0 0 30 2 *   | is never due
          """)
  void anExpressionThatCronAcceptsAndNeverStartsHasAWarning(String expression, String warning) {
    CronExpression cron = CronExpression.parse(expression);

    assertThat(cron.asStartedByCron(ZoneId.of("Europe/Berlin")).next(Instant.EPOCH)).isEmpty();
    assertThat(cron.warnings()).anyMatch(each -> each.contains(warning));
  }
}
