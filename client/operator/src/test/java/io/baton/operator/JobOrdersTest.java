package io.baton.operator;

import static io.baton.operator.OperatorAssertions.assertFails;
import static io.baton.operator.OperatorAssertions.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.baton.agent.Agent;
import io.baton.agent.Readiness;
import io.baton.agent.ReportableException;
import io.baton.agent.job.Job;
import io.baton.agent.job.JobRun;
import io.baton.agent.job.JobTask;
import io.baton.agent.job.Schedule;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.JobOutcome;
import io.baton.proto.v1.JobProblem;
import io.baton.proto.v1.JobRecord;
import io.baton.proto.v1.JobRunRecord;
import io.baton.testing.Tier;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests running, suspending and resuming jobs, and their admission, with real agents.
 *
 * <p>A requested run starts once, and the due times of a suspension neither run nor are missed. An
 * unfit member leaves a run to a fit one, and an attempt that never began is free.
 */
@Timeout(60)
@Tag(Tier.SLOW)
final class JobOrdersTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Job JOB = Job.named("report");
  private static final Schedule DAILY = Schedule.fixedDelay(Duration.ofDays(1));

  @AutoClose private final InProcessCluster cluster = new InProcessCluster();
  private final Operator operator = cluster.connect();
  private final JobAdmin jobs = operator.jobs();
  private final List<JobRun> runs = new CopyOnWriteArrayList<>();
  private Agent a;

  @BeforeEach
  void join() {
    operator.groups().create("pay", GroupSpec.getDefaultInstance());
    a = cluster.join("pay", "a");
  }

  @Test
  void aRequestedRunRemediesAFailureAndKeepsTheSchedule() {
    a.group()
        .jobs()
        .schedule(
            JOB,
            DAILY,
            run -> {
              runs.add(run);
              if (runs.size() < 3) {
                throw new ReportableException("disk full");
              }
            });
    eventually(() -> !jobs.problems("pay").isEmpty());
    long nextDueMillis = record().getNextDueMillis();

    assertThat(jobs.run("pay", "report", TIMEOUT).getDetail()).contains("disk full");
    assertThat(jobs.run("pay", "report", TIMEOUT).getOutcome())
        .isEqualTo(JobOutcome.JOB_OUTCOME_SUCCEEDED);

    assertThat(jobs.problems("pay")).isEmpty();
    assertThat(record().getNextDueMillis()).isEqualTo(nextDueMillis);
    assertThat(record().getRecentRunsList())
        .extracting(JobRunRecord::getRequested, JobRunRecord::getOutcome, JobRunRecord::getMember)
        .containsExactly(
            tuple(true, JobOutcome.JOB_OUTCOME_SUCCEEDED, "a"),
            tuple(true, JobOutcome.JOB_OUTCOME_FAILED, "a"),
            tuple(false, JobOutcome.JOB_OUTCOME_FAILED, "a"));
  }

  @Test
  void aRequestForAJobWithoutMembersWaitsForTheNextInvocation() throws InterruptedException {
    Instant due = Instant.now();
    a.group().jobs().runOnce(JOB, due, runs::add);
    a.close();

    assertFails(ExitCode.OUTCOME_OPEN, "next invocation", () -> jobs.run("pay", "report", TIMEOUT));
    assertFails(ExitCode.OUTCOME_OPEN, "next invocation", () -> jobs.run("pay", "report", TIMEOUT));
    Agent b = cluster.join("pay", "b");
    b.group().jobs().runOnce(JOB, due, runs::add);
    b.group().jobs().runOnce(JOB, due, runs::add);

    assertThat(runs).map(JobRun::isRequested).containsExactly(false, true);
  }

  @Test
  void theDueTimesOfASuspensionAreNeitherRunNorMissed() {
    a.group().jobs().schedule(JOB, Schedule.fixedRate(Duration.ofMillis(50)), runs::add);
    eventually(() -> !runs.isEmpty());
    jobs.suspend("pay", "report");
    JobRecord suspended = record();
    eventually(() -> record().getNextDueMillis() > suspended.getAsOfMillis() + 200);
    JobRecord later = record();
    jobs.resume("pay", "report");
    eventually(() -> record().getDueMillis() > suspended.getDueMillis());

    assertThat(later.getDueMillis()).isEqualTo(suspended.getDueMillis());
    assertThat(later.getMissedDueMillis()).isEqualTo(suspended.getMissedDueMillis());
    assertThat(List.copyOf(runs))
        .map(run -> run.dueTime().toEpochMilli())
        .noneMatch(due -> due > suspended.getDueMillis() && due <= later.getAsOfMillis());
  }

  @Test
  void aHungRunIsAProblem() {
    CountDownLatch mayEnd = new CountDownLatch(1);
    a.group()
        .jobs()
        .schedule(
            JOB.maxLateness(Duration.ofSeconds(1)),
            Schedule.fixedDelay(Duration.ofMillis(50)),
            run -> mayEnd.await());

    eventually(() ->
        jobs.problems("pay").stream()
            .anyMatch(job -> job.getProblemsList().contains(JobProblem.JOB_PROBLEM_OVERRUN)));
    mayEnd.countDown();
  }

  @Test
  void anUnhealthyMemberLeavesTheRunToAReadyOneThatIsSlower() {
    Agent b = cluster.join("pay", "b");
    a.group("pay").setReadiness(Readiness.UNHEALTHY, "no database");
    eventually(() ->
        operator.groups().members("pay").stream()
            .anyMatch(each -> !each.getReadinessDetail().isEmpty()));
    CountDownLatch claims = new CountDownLatch(2);
    a.group()
        .jobs()
        .schedule(
            JOB,
            DAILY,
            new JobTask() {
              @Override
              public void checkFitness() {
                claims.countDown();
              }

              @Override
              public void run(JobRun run) throws IOException {
                throw new IOException("no database");
              }
            });
    eventually(() -> claims.getCount() == 0);

    b.group().jobs().schedule(JOB, DAILY, runs::add);

    eventually(() -> record().getOutcome() == JobOutcome.JOB_OUTCOME_SUCCEEDED);
    assertThat(record().getRecentRunsList()).map(JobRunRecord::getMember).containsExactly("b");
  }

  @Test
  void anotherMemberRunsTheOnlyAttemptThatAMemberCouldNotBegin() {
    Agent b = cluster.join("pay", "b");
    Schedule hourly = Schedule.fixedRate(Duration.ofHours(1));
    Job job = JOB.maxLateness(Duration.ofHours(2));
    CountDownLatch preparing = new CountDownLatch(1);
    CountDownLatch mayFail = new CountDownLatch(1);
    a.group()
        .jobs()
        .schedule(
            job,
            hourly,
            new JobTask() {
              @Override
              public void prepare(JobRun run) throws Exception {
                preparing.countDown();
                mayFail.await();
                throw new IOException("no database");
              }

              @Override
              public void run(JobRun run) {
                throw new AssertionError("the run was not prepared");
              }
            });
    eventually(() -> preparing.getCount() == 0);
    b.group().jobs().schedule(job, hourly, runs::add);
    // By the time that this job runs, b has usually found the due time taken, and gone to sleep.
    b.group().jobs().schedule(Job.named("marker"), DAILY, run -> mayFail.countDown());

    eventually(() -> record().getOutcome() == JobOutcome.JOB_OUTCOME_SUCCEEDED);
    assertThat(runs.get(0).attempt()).isEqualTo(1);
    assertThat(record().getProblemsList()).isEmpty();
  }

  private JobRecord record() {
    return jobs.get("pay", "report");
  }
}
