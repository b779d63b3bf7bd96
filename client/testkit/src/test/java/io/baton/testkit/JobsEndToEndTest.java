package io.baton.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.job.Job;
import io.baton.agent.job.JobRun;
import io.baton.agent.job.RunResult;
import io.baton.agent.job.Schedule;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests jobs with real agents and a real coordinator. */
@ExtendWith(BatonExtension.class)
@Timeout(120)
final class JobsEndToEndTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Job JOB = Job.named("report");

  private final List<JobRun> runs = new CopyOnWriteArrayList<>();
  private final CountDownLatch mayFinish = new CountDownLatch(1);
  private Agent a;
  private Agent b;

  @BeforeEach
  void twoMembers(TestCluster cluster) {
    cluster.createGroup("jobs", TestGroup.allActive());
    a = cluster.agent("jobs", "a").closeTimeout(Duration.ofSeconds(1)).start();
    b = cluster.agent("jobs", "b").closeTimeout(Duration.ofSeconds(1)).start();
    cluster.awaitActive("jobs", "a");
    cluster.awaitActive("jobs", "b");
  }

  @AfterEach
  void finishRuns() {
    mayFinish.countDown();
  }

  private JobRun startLongRun() throws Exception {
    CompletableFuture<JobRun> started = new CompletableFuture<>();
    a.group()
        .jobs()
        .schedule(
            JOB,
            Schedule.fixedDelay(Duration.ofDays(1)),
            run -> {
              started.complete(run);
              mayFinish.await();
            });
    return started.get();
  }

  @Test
  void aMemberWhoseClockIsAYearAheadNeitherRepeatsNorSuppressesDueTimes() {
    Schedule schedule = Schedule.fixedRate(Duration.ofMillis(50));
    Clock ahead = Clock.offset(Clock.systemUTC(), Duration.ofDays(365));
    a.group().jobs().schedule(JOB.clock(ahead), schedule, runs::add);
    await().atMost(TIMEOUT).until(() -> !runs.isEmpty());
    b.group().jobs().schedule(JOB, schedule, runs::add);

    await().atMost(TIMEOUT).until(() -> runs.size() >= 10);

    Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
    assertThat(List.copyOf(runs))
        .map(JobRun::dueTime)
        .doesNotHaveDuplicates()
        .allMatch(tomorrow::isAfter);
  }

  @Test
  void anInterruptedRunIsRetriedOnlyOnRequest(TestCluster cluster) throws Exception {
    JobRun first = startLongRun();
    cluster.expire("a");

    RunResult withoutRetry = b.group().jobs().runOnce(JOB, first.dueTime(), runs::add);
    RunResult withRetry = b.group().jobs().runOnce(JOB.maxAttempts(2), first.dueTime(), runs::add);

    assertThat(first.isValid()).isFalse();
    assertThat(withoutRetry.status()).isEqualTo(RunResult.Status.ALREADY_RUN);
    assertThat(withRetry.status()).isEqualTo(RunResult.Status.SUCCEEDED);
    assertThat(runs).map(JobRun::attempt).containsExactly(2);
    assertThat(runs.get(0).epoch()).isGreaterThan(first.epoch());
  }

  @Test
  void aClosingAgentWaitsForItsRunAndRecordsTheSuccess(TestCluster cluster) throws Exception {
    JobRun run = startLongRun();

    CompletableFuture<Void> closed = a.closeAsync(Duration.ofHours(1));
    cluster.advanceTime(Duration.ofSeconds(20));
    assertThat(run.isValid()).isTrue();
    mayFinish.countDown();
    closed.get();

    RunResult again = b.group().jobs().runOnce(JOB.maxAttempts(2), run.dueTime(), runs::add);
    assertThat(again.status()).isEqualTo(RunResult.Status.ALREADY_RUN);
    assertThat(again.runner()).isEqualTo("a");
  }
}
