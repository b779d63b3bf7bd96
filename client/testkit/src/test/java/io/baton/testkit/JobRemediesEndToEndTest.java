package io.baton.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.ReportableException;
import io.baton.agent.job.Job;
import io.baton.agent.job.JobRun;
import io.baton.agent.job.JobTask;
import io.baton.agent.job.Jobs;
import io.baton.agent.job.RunResult;
import io.baton.agent.job.Schedule;
import io.baton.coordinator.state.job.JobAttempt;
import io.baton.coordinator.state.job.JobCommand;
import io.baton.coordinator.state.job.JobState;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.testing.Tier;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests what members and operators can do about a job that cannot run, has failed or hangs. */
@ExtendWith(BatonExtension.class)
@Timeout(90)
@Tag(Tier.SLOW)
final class JobRemediesEndToEndTest {
  private static final Job JOB = Job.named("report");
  private static final Schedule DAILY = Schedule.fixedDelay(Duration.ofDays(1));

  private final BlockingQueue<JobRun> runs = new LinkedBlockingQueue<>();
  private TestCluster cluster;

  @BeforeEach
  void createGroup(TestCluster started) {
    cluster = started;
    cluster.createGroup("jobs", TestGroup.allActive());
  }

  private Jobs join(String member) {
    Jobs jobs =
        cluster
            .agent("jobs", member)
            .closeTimeout(Duration.ofSeconds(1))
            .start()
            .group("jobs")
            .jobs();
    cluster.awaitActive("jobs", member);
    return jobs;
  }

  private JobState awaitRecord(Predicate<JobState> condition) {
    cluster
        .coordinator()
        .await("the job's record", state -> state.jobs().all().anyMatch(condition));
    return cluster.coordinator().read(state -> state.jobs().get("jobs", JOB.name()));
  }

  private JobTask unprepared(JobTask preparation) {
    return new JobTask() {
      @Override
      public void prepare(JobRun run) throws Exception {
        preparation.run(run);
        throw new ReportableException("no database");
      }

      @Override
      public void run(JobRun run) {
        throw new AssertionError("ran without its preparation");
      }
    };
  }

  @Test
  void aMemberThatFailsItsCheckLeavesTheRunToAnother() throws Exception {
    Jobs fit = join("b");
    AtomicInteger checks = new AtomicInteger();
    JobTask unfit =
        new JobTask() {
          @Override
          public void checkFitness() throws IOException {
            checks.incrementAndGet();
            throw new ReportableException("no database");
          }

          @Override
          public void run(JobRun run) {}
        };
    join("a").schedule(JOB, DAILY, unfit);
    await().atMost(Duration.ofMinutes(1)).until(() -> checks.get() > 1);

    fit.schedule(JOB, DAILY, runs::add);

    assertThat(runs.take().attempt()).isEqualTo(1);
  }

  @Test
  void aFailureBeforeTheWorkHandsTheOnlyAttemptToAnotherMember() throws Exception {
    Schedule schedule = Schedule.fixedRate(Duration.ofDays(300));
    Job job = JOB.maxLateness(Duration.ofDays(1));
    Jobs fit = join("b");
    CompletableFuture<JobRun> claimed = new CompletableFuture<>();
    CountDownLatch mayFail = new CountDownLatch(1);
    join("a")
        .schedule(
            job,
            schedule,
            unprepared(run -> {
              claimed.complete(run);
              mayFail.await();
            }));
    Instant due = claimed.get().dueTime();
    fit.schedule(job, schedule, runs::add);
    assertThat(fit.runOnce(job, due, runs::add).status()).isEqualTo(RunResult.Status.ALREADY_RUN);

    mayFail.countDown();

    JobRun run = runs.take();
    assertThat(run.dueTime()).isEqualTo(due);
    assertThat(run.attempt()).isEqualTo(1);
  }

  @Test
  void aFailureBeforeTheWorkCountsIfNoOtherMemberTakesTheRun() throws Exception {
    RunResult result = join("a").runOnce(JOB, Instant.now(), unprepared(runs::add));

    assertThat(result.status()).isEqualTo(RunResult.Status.FAILED);
    assertThat(runs).hasSize(2);
    assertThat(awaitRecord(job -> !job.last().isRunning()).last().detail()).contains("no database");
  }

  @Test
  void aRequestedRunStartsAtOnceOnOneMemberAndDoesNotShiftTheSchedule() throws Exception {
    for (String member : List.of("a", "b")) {
      join(member).schedule(JOB, DAILY, runs::add);
    }
    assertThat(runs.take().isRequested()).isFalse();
    JobState before = awaitRecord(job -> job.last().status() == JobAttempt.Status.SUCCEEDED);

    cluster.coordinator().submit(new JobCommand.RunJob("jobs", JOB.name()));

    assertThat(runs.take().isRequested()).isTrue();
    JobState after = awaitRecord(job -> !job.control().hasOpenRequest());
    assertThat(after.schedule()).isEqualTo(before.schedule());
    assertThat(runs).isEmpty();
  }

  @Test
  void aCallWithNothingToDoForItsDueTimePerformsTheRequestedRun() throws Exception {
    Jobs jobs = join("a");
    Instant due = Instant.now();
    assertThat(jobs.runOnce(JOB, due, run -> {}).status()).isEqualTo(RunResult.Status.SUCCEEDED);
    cluster.coordinator().submit(new JobCommand.RunJob("jobs", JOB.name()));

    RunResult requested =
        jobs.runOnce(
            JOB,
            due,
            run -> {
              throw new IOException("requested: " + run.isRequested());
            });

    assertThat(requested.failure().orElseThrow()).hasMessage("requested: true");
    assertThat(jobs.runOnce(JOB, due, runs::add).status()).isEqualTo(RunResult.Status.ALREADY_RUN);
  }

  @Test
  void aRequestedRunRepeatsAFailedDueTimeOnceAndEndsItsRetries() throws Exception {
    Jobs jobs = join("a");
    Instant due = Instant.now().minusSeconds(60).truncatedTo(ChronoUnit.MILLIS);
    var _ =
        jobs.runOnce(
            JOB,
            due,
            run -> {
              throw new IOException("failed");
            });

    for (int i = 0; i < 2; i++) {
      cluster.coordinator().submit(new JobCommand.RunJob("jobs", JOB.name()));
      assertThat(jobs.runOnce(JOB, due, runs::add).status()).isEqualTo(RunResult.Status.SUCCEEDED);
    }
    RunResult retry = jobs.runOnce(JOB.maxAttempts(2).retryDelay(Duration.ZERO), due, runs::add);

    assertThat(retry.status()).isEqualTo(RunResult.Status.ALREADY_RUN);
    assertThat(runs).map(JobRun::isScheduled).containsExactly(true, false);
    assertThat(runs.take().dueTime()).isEqualTo(due);
    assertThat(runs.take().dueTime()).isAfter(due);
  }

  @Test
  void aCallServesARequestAfterItsOwnDueTime() throws Exception {
    Jobs jobs = join("a");
    var _ = jobs.runOnce(JOB, Instant.now().minusSeconds(60), run -> {});
    cluster.coordinator().submit(new JobCommand.RunJob("jobs", JOB.name()));

    assertThat(jobs.runOnce(JOB, Instant.now(), runs::add).status())
        .isEqualTo(RunResult.Status.SUCCEEDED);

    assertThat(runs).map(JobRun::isRequested).containsExactly(false, true);
  }

  @Test
  void aTaskThatReturnsAfterItsMaximumRunTimeHasNotSucceeded() throws Exception {
    RunResult result =
        join("a")
            .runOnce(
                JOB.maxRunTime(Duration.ofSeconds(5)),
                Instant.now(),
                run -> {
                  cluster.advanceTime(run.remaining());
                  await().atMost(Duration.ofMinutes(1)).until(run::hasTimedOut);
                });

    assertThat(result.status()).isEqualTo(RunResult.Status.FAILED);
    JobAttempt last = awaitRecord(job -> !job.last().isRunning()).last();
    assertThat(last.status()).isEqualTo(JobAttempt.Status.INTERRUPTED);
    assertThat(last.detail()).contains("maximum run time");
  }

  @Test
  void aSuspendedJobLetsItsDueTimesPassUntilItIsResumed() throws Exception {
    Jobs jobs = join("a");
    var _ = jobs.runOnce(JOB, Instant.now().minusSeconds(1), run -> {});

    cluster.coordinator().submit(new JobCommand.SuspendJob("jobs", JOB.name(), true));
    RunResult suspended = jobs.runOnce(JOB, Instant.now().plusMillis(1), runs::add);
    cluster.coordinator().submit(new JobCommand.SuspendJob("jobs", JOB.name(), false));
    RunResult resumed = jobs.runOnce(JOB, Instant.now().plusMillis(50), runs::add);

    assertThat(suspended.status()).isEqualTo(RunResult.Status.SUSPENDED);
    assertThat(resumed.status()).isEqualTo(RunResult.Status.SUCCEEDED);
    assertThat(runs).hasSize(1);
  }

  @Test
  void anOperatorsReleaseInterruptsAHungRunLongBeforeTheTtl() throws Exception {
    CountDownLatch interrupted = new CountDownLatch(1);
    join("a")
        .schedule(
            JOB,
            DAILY,
            run -> {
              runs.add(run);
              try {
                new CountDownLatch(1).await();
              } finally {
                interrupted.countDown();
              }
            });
    JobRun run = runs.take();

    cluster.coordinator().submit(new LockCommand.RevokeLock("jobs", JOB.name()));

    interrupted.await();
    assertThat(run.isValid()).isFalse();
  }
}
