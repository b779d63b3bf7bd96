package io.baton.agent.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests due times. In Berlin, the clocks change at 01:00 UTC on 31 March and 27 October 2030. */
final class ScheduleTest {
  private static final Schedule DAILY = inBerlin(t -> t.getHour() == 2 && t.getMinute() == 30);

  private static Schedule inBerlin(Predicate<LocalDateTime> isDue) {
    return Schedule.inZone(
        "test",
        ZoneId.of("Europe/Berlin"),
        after ->
            Stream.iterate(after.truncatedTo(ChronoUnit.MINUTES), time -> time.plusMinutes(1))
                .skip(1)
                .filter(isDue)
                .findFirst());
  }

  private static List<String> nextTwo(Schedule schedule, String after) {
    Instant first = schedule.next(Instant.parse(after)).orElseThrow();
    return List.of(first.toString(), schedule.next(first).orElseThrow().toString());
  }

  @Test
  void aLocalTimeThatDoesNotExistIsDueWhenTheClocksChange() {
    assertThat(nextTwo(DAILY, "2030-03-30T12:00:00Z"))
        .containsExactly("2030-03-31T01:00:00Z", "2030-04-01T00:30:00Z");
  }

  @Test
  void aLocalTimeThatOccursTwiceIsDueOnce() {
    assertThat(nextTwo(DAILY, "2030-10-26T12:00:00Z"))
        .containsExactly("2030-10-27T00:30:00Z", "2030-10-28T01:30:00Z");
    assertThat(nextTwo(DAILY, "2030-10-27T01:10:00Z")).startsWith("2030-10-28T01:30:00Z");
  }

  @Test
  void anHourlyScheduleIsAlsoDueInTheRepeatedHour() {
    assertThat(nextTwo(inBerlin(time -> time.getMinute() == 0), "2030-10-26T23:30:00Z"))
        .containsExactly("2030-10-27T00:00:00Z", "2030-10-27T01:00:00Z");
  }

  @Test
  void aFixedRateIsDueAtMultiplesOfItsPeriod() {
    Schedule schedule = Schedule.fixedRate(Duration.ofMinutes(90));

    assertThat(schedule.description()).isEqualTo("every 1h30m");
    assertThat(nextTwo(schedule, "2030-01-01T00:07:00Z"))
        .containsExactly("2030-01-01T01:30:00Z", "2030-01-01T03:00:00Z");
  }
}
