package io.baton.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.agent.job.Job;
import io.baton.agent.job.JobRun;
import io.baton.agent.job.Jobs;
import io.baton.agent.job.RunResult;
import io.baton.agent.job.Schedule;
import io.baton.agent.job.TimeZoneMismatchException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Members whose default time zones differ agree on the job's zone through a real coordinator. */
@ExtendWith(BatonExtension.class)
@Timeout(120)
final class JobZonesEndToEndTest {
  private static final Job JOB = Job.named("report").maxLateness(Duration.ofDays(2));
  private static final ZoneOffset EAST = ZoneOffset.ofHours(2);
  private static final ZoneOffset WEST = ZoneOffset.ofHours(-5);

  private final List<JobRun> runs = new CopyOnWriteArrayList<>();
  private Jobs a;
  private Jobs b;

  @BeforeEach
  void twoMembers(TestCluster cluster) {
    cluster.createGroup("jobs", TestGroup.allActive());
    a = cluster.agent("jobs", "a").start().group().jobs();
    b = cluster.agent("jobs", "b").start().group().jobs();
    cluster.awaitActive("jobs", "a");
    cluster.awaitActive("jobs", "b");
  }

  private static Optional<LocalDateTime> nextMidnight(LocalDateTime after) {
    return Optional.of(after.truncatedTo(ChronoUnit.DAYS).plusDays(1));
  }

  private static Schedule daily(ZoneOffset defaultZone) {
    return Schedule.inJobZone("daily", JobZonesEndToEndTest::nextMidnight).withJobZone(defaultZone);
  }

  private RunResult.Status runLatest(Jobs jobs, Job job, Schedule schedule)
      throws InterruptedException {
    Instant due = schedule.next(Instant.now().minus(Duration.ofDays(1))).orElseThrow();
    return jobs.runOnce(job, schedule, due, runs::add).status();
  }

  @Test
  void ofTwoCallersThatStartTogetherInDifferentZonesOneRunsTheJob() throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(2);
    try {
      for (int round = 0; round < 3; round++) {
        Job job = Job.named("report-" + round).maxLateness(JOB.maxLateness());
        CyclicBarrier start = new CyclicBarrier(2);
        List<Future<String>> results =
            threads.invokeAll(List.of(caller(a, job, EAST, start), caller(b, job, WEST, start)));

        assertThat(List.of(results.get(0).get(), results.get(1).get()))
            .containsExactlyInAnyOrder("SUCCEEDED", "refused");
      }
    } finally {
      threads.shutdownNow();
    }
    assertThat(runs).hasSize(3);
  }

  private Callable<String> caller(Jobs jobs, Job job, ZoneOffset zone, CyclicBarrier start) {
    return () -> {
      start.await();
      return outcome(jobs, job, zone);
    };
  }

  private String outcome(Jobs jobs, Job job, ZoneOffset zone) {
    try {
      return runLatest(jobs, job, daily(zone)).name();
    } catch (TimeZoneMismatchException e) {
      return "refused";
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** A caller reads its clock before it plans a request, and again just before it sends that. */
  @ParameterizedTest
  @CsvSource({"1, +02:00, -05:00", "1, -05:00, +02:00", "2, +02:00, -05:00", "2, -05:00, +02:00"})
  void aCallerThatIsOvertakenOnItsWayToTheFirstRunDoesNotCauseASecond(
      int reading, ZoneOffset slowZone, ZoneOffset fastZone) {
    AtomicInteger readings = new AtomicInteger();
    InstantSource overtaken =
        () -> {
          if (readings.incrementAndGet() == reading) {
            outcome(b, JOB, fastZone);
          }
          return Instant.now();
        };

    outcome(a, JOB.clock(overtaken.withZone(ZoneOffset.UTC)), slowZone);

    assertThat(runs).hasSize(1);
  }

  @Test
  void aZoneThatAnEarlierReleaseHasStoredIsKept() throws Exception {
    Schedule stored = Schedule.of("daily (+02:00)", daily(EAST)::next);
    runLatest(a, JOB, stored);

    assertThatThrownBy(() -> runLatest(b, JOB, daily(WEST)))
        .isInstanceOf(TimeZoneMismatchException.class)
        .hasMessageContaining("+02:00");
    assertThat(runLatest(b, JOB, daily(EAST))).isEqualTo(RunResult.Status.ALREADY_RUN);
    assertThat(runs).hasSize(1);
  }

  @Test
  void aCallerInAnotherZoneWithTheSameDueTimeTakesPart() throws Exception {
    runLatest(a, JOB, daily(ZoneOffset.ofHours(12)));

    assertThat(runLatest(b, JOB, daily(ZoneOffset.ofHours(-12))))
        .isEqualTo(RunResult.Status.ALREADY_RUN);
  }

  /** The zones are a second apart, so a schedule of even seconds shows whose zone is in use. */
  @Test
  void membersThatStartTogetherRunTheDueTimesOfOneZone() {
    Schedule evenSeconds =
        Schedule.inJobZone(
            "even seconds",
            after -> Optional.of(after.withNano(0).plusSeconds(2 - after.getSecond() % 2)));
    a.schedule(JOB, evenSeconds.withJobZone(ZoneOffset.UTC), runs::add);
    b.schedule(JOB, evenSeconds.withJobZone(ZoneOffset.ofTotalSeconds(1)), runs::add);

    await().atMost(Duration.ofMinutes(1)).until(() -> runs.size() >= 2);

    assertThat(Duration.between(runs.get(0).dueTime(), runs.get(1).dueTime()).toSeconds()).isEven();
  }
}
