package io.baton.testkit;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.job.Job;
import io.baton.agent.job.JobRun;
import io.baton.agent.job.RunResult;
import io.baton.agent.job.RunResult.Status;
import io.baton.agent.job.Schedule;
import io.baton.agent.job.ScheduledJob;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the fake, and through it the agent's scheduling decisions. */
final class FakeJobsTest {
  private static final Instant MIDNIGHT = Instant.parse("2030-01-01T00:00:00Z");
  private static final Job JOB = Job.named("report");
  private static final Schedule ON_THE_HOUR =
      Schedule.of("on the hour", Schedule.fixedRate(ofHours(1))::next);

  private final FakeJobs jobs = new FakeJobs(MIDNIGHT.plus(ofMinutes(20)));
  private final List<String> runs = new ArrayList<>();

  private void succeed(JobRun run) {
    runs.add(
        LocalTime.ofInstant(run.dueTime(), ZoneOffset.UTC) + " at " + LocalTime.now(jobs.clock()));
  }

  private void fail(JobRun run) throws IOException {
    succeed(run);
    throw new IOException("disk full");
  }

  @Test
  void twoInstancesRunEachDueTimeOnce() {
    jobs.schedule(JOB, ON_THE_HOUR, this::succeed);
    jobs.schedule(JOB, ON_THE_HOUR, this::succeed);

    jobs.advanceTime(ofHours(2));

    assertThat(runs).containsExactly("01:00 at 01:00", "02:00 at 02:00");
  }

  @Test
  void aNewFixedRateJobRunsAtOnceButNotAgainAfterARestart() {
    Job job = JOB.maxLateness(ofMinutes(1));
    ScheduledJob first = jobs.schedule(job, Schedule.fixedRate(ofHours(2)), this::succeed);
    jobs.advanceTime(ofMinutes(1));
    first.close();

    jobs.schedule(job, Schedule.fixedRate(ofHours(2)), this::succeed);
    jobs.advanceTime(ofHours(2));

    assertThat(runs).containsExactly("00:00 at 00:20", "02:00 at 02:00");
  }

  @Test
  void aStartingInstanceMakesUpOnlyTheLatestDueTime() {
    jobs.schedule(JOB, ON_THE_HOUR, this::succeed).close();
    jobs.advanceTime(ofHours(5));

    jobs.schedule(JOB, ON_THE_HOUR, this::succeed);
    jobs.advanceTime(ofHours(1));

    assertThat(runs).containsExactly("05:00 at 05:20", "06:00 at 06:00");
  }

  @Test
  void aDueTimeIsSkippedAfterTheMaximumLateness() {
    jobs.schedule(JOB.maxLateness(ofMinutes(19)), ON_THE_HOUR, this::succeed);

    jobs.simulateOutage(ofHours(5));
    jobs.advanceTime(ofHours(1));

    assertThat(runs).containsExactly("06:00 at 06:00");
  }

  @Test
  void aFixedDelayIsCountedFromTheLastRunAndIsNeverSkipped() {
    jobs.schedule(JOB, Schedule.fixedDelay(ofMinutes(7)), this::succeed);
    jobs.advanceTime(ofMinutes(1));

    jobs.simulateOutage(ofHours(5));
    jobs.advanceTime(ofMinutes(7));

    assertThat(runs).containsExactly("00:20 at 00:20", "00:27 at 05:21", "05:28 at 05:28");
  }

  @Test
  void aFailedRunIsRetriedOnlyAsOftenAsTheJobAllows() {
    jobs.schedule(JOB.maxAttempts(3).retryDelay(ofMinutes(2)), ON_THE_HOUR, this::fail);

    jobs.advanceTime(ofHours(1));

    assertThat(runs).containsExactly("01:00 at 01:00", "01:00 at 01:02", "01:00 at 01:04");
    assertThat(jobs.attempts()).map(each -> each.run().attempt()).containsExactly(1, 2, 3);
  }

  @Test
  void runOnceReportsWhatHappenedToTheDueTime() throws Exception {
    assertThat(runOnce(MIDNIGHT.minus(ofHours(2)))).isEqualTo(Status.MISSED);
    assertThat(runOnce(MIDNIGHT)).isEqualTo(Status.SUCCEEDED);
    assertThat(runOnce(MIDNIGHT)).isEqualTo(Status.ALREADY_RUN);
    assertThat(runOnce(MIDNIGHT.minusSeconds(1))).isEqualTo(Status.SUPERSEDED);

    RunResult failed = jobs.runOnce(JOB, MIDNIGHT.plus(ofHours(1)), this::fail);

    assertThat(failed.failure()).containsInstanceOf(IOException.class);
    assertThat(runs).containsExactly("00:00 at 00:20", "01:00 at 01:00");
  }

  private Status runOnce(Instant dueTime) throws InterruptedException {
    return jobs.runOnce(JOB, dueTime, this::succeed).status();
  }
}
