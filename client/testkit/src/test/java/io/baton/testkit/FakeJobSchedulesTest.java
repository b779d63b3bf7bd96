package io.baton.testkit;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.job.Job;
import io.baton.agent.job.Schedule;
import io.baton.agent.job.ScheduledJob;
import io.baton.agent.lock.LockLostException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Schedules that depend on the job's record. Each call of {@code schedule} acts as a member. */
final class FakeJobSchedulesTest {
  private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
  private static final ZoneId NEW_YORK = ZoneId.of("America/New_York");
  private static final ZoneId UTC = ZoneId.of("UTC");

  private final FakeJobs jobs = new FakeJobs(START);
  private final List<String> runs = new ArrayList<>();

  private static Function<LocalDateTime, Optional<LocalDateTime>> at(int hour) {
    return after -> {
      LocalDateTime today = after.toLocalDate().atTime(hour, 0);
      return Optional.of(today.isAfter(after) ? today : today.plusDays(1));
    };
  }

  private static Schedule daily(int hour, ZoneId defaultZone) {
    return Schedule.inJobZone("at " + hour, at(hour)).withJobZone(defaultZone);
  }

  private ScheduledJob member(Schedule schedule) {
    return jobs.schedule(
        Job.named("report"), schedule, run -> runs.add(run.dueTime().toString().substring(8, 16)));
  }

  @Test
  void aMemberFollowsTheZoneOfTheRecordAlsoAfterTheFirstHasStopped() {
    ScheduledJob first = member(daily(6, BERLIN));
    member(daily(6, NEW_YORK));
    jobs.advanceTime(ofDays(1));
    first.close();
    jobs.advanceTime(ofDays(1));

    assertThat(runs).containsExactly("01T05:00", "02T05:00");
  }

  @Test
  void aMemberInAnotherZoneMakesUpTheDueTimeOfTheRecord() {
    member(daily(6, BERLIN)).close();
    jobs.simulateOutage(ofMinutes(330));
    member(daily(6, NEW_YORK));
    jobs.advanceTime(ofHours(12));

    assertThat(runs).containsExactly("01T05:00");
  }

  @Test
  void theZoneOutlastsAChangeOfTheLocalTimes() {
    member(daily(6, BERLIN)).close();
    member(daily(8, NEW_YORK));
    jobs.advanceTime(ofDays(1));

    assertThat(runs).containsExactly("01T07:00");
  }

  @Test
  void aNamedZoneReplacesThatOfTheRecordForAllMembers() {
    member(daily(6, BERLIN));
    member(Schedule.inZone("at 6", NEW_YORK, at(6)));
    jobs.advanceTime(ofDays(2));

    assertThat(runs).containsExactly("01T11:00", "02T11:00");
  }

  @Test
  void aPartThatNamesItsZoneDoesNotDecideForTheOthers() {
    Schedule named = Schedule.inZone("at 2", UTC, at(2));
    ScheduledJob first = member(Schedule.anyOf(List.of(named, daily(6, BERLIN))));
    ScheduledJob second = member(Schedule.anyOf(List.of(named, daily(6, NEW_YORK))));
    jobs.advanceTime(ofDays(1));
    first.close();
    second.close();
    member(Schedule.anyOf(List.of(named, daily(7, NEW_YORK))));
    jobs.advanceTime(ofDays(1));

    assertThat(runs).containsExactly("01T02:00", "01T05:00", "02T02:00", "02T06:00");
  }

  @Test
  void aDescriptionThatIsTooLongKeepsItsZone() {
    for (ZoneId zone : List.of(BERLIN, NEW_YORK)) {
      member(Schedule.anyOf(IntStream.range(2, 17).mapToObj(hour -> daily(hour, zone)).toList()));
    }
    jobs.advanceTime(ofDays(1));

    assertThat(runs).hasSize(15).endsWith("01T15:00");
  }

  @Test
  void aMemberThatDoesNotKnowTheZoneLeavesTheRecordAlone() {
    member(Schedule.of("at 6 (Europe/Atlantis)", daily(6, BERLIN)::next));

    assertThatThrownBy(() -> member(daily(6, NEW_YORK))).hasMessageContaining("update the JVM");
  }

  @Test
  void membersThatStartWithinTheDelayShareOneRun() {
    Schedule schedule = Schedule.afterStart(ofMinutes(10));
    member(schedule);
    jobs.advanceTime(ofMinutes(3));
    member(schedule);
    jobs.advanceTime(ofMinutes(57));
    member(schedule);
    jobs.advanceTime(ofDays(2));

    assertThat(runs).containsExactly("01T00:10", "01T01:10");
  }

  @Test
  void aStartRunsTheJobAfterAnEarlierStartWasMissed() {
    Schedule schedule = Schedule.anyOf(List.of(Schedule.afterStart(ofMinutes(10)), daily(6, UTC)));
    member(schedule).close();
    jobs.simulateOutage(ofHours(3));
    member(schedule);
    jobs.advanceTime(ofDays(1));

    assertThat(runs).containsExactly("01T03:10", "01T06:00");
  }

  @Test
  void aFakeRunCanBeRetriedAndLost() {
    FakeJobRun first = FakeJobRun.dueAt(START);

    first.assertValid();
    assertThat(first.retry().dueTime()).isEqualTo(START);
    assertThat(first.retry().attempt()).isEqualTo(2);
    assertThat(first.retry().epoch()).isGreaterThan(first.epoch());
    assertThatThrownBy(first.lost()::assertValid).isInstanceOf(LockLostException.class);
  }
}
