package io.baton.jepsen.coordinators;

import static io.baton.jepsen.coordinators.Coordinators.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.job.Job;
import io.baton.agent.job.JobTask;
import io.baton.agent.job.RunResult;
import io.baton.agent.job.Schedule;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.Manual;
import io.baton.jepsen.cluster.ProcessUsage;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.JobOutcome;
import io.baton.proto.v1.JobRecord;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Schedules 10,000 jobs for the same instant on three agents. Prints when they start, and the
 * memory of the coordinators, which have the launcher's default heap.
 */
@Tag(Tier.SOAK)
@Tag(Area.JOBS)
@Isolated
@WithTestbed
final class ManyJobsIT {
  private static final int JOBS = 10_000;
  private static final Duration REGISTRATION_TIME = Duration.ofSeconds(45);
  private static final Duration RUN_TIMEOUT = Duration.ofMinutes(3);

  private record Start(String job, long delayMillis) {}

  private final Queue<Start> starts = new ConcurrentLinkedQueue<>();
  private final Testbed testbed;
  private final LocalCluster cluster;
  private final Instant due;

  ManyJobsIT(Testbed testbed) throws InterruptedException {
    this.testbed = testbed;
    // A restored cluster grants nothing for the maximum TTL.
    cluster =
        testbed.startCluster(ClusterPlan.of(3).withJvmOptions().withFlags("--lease.max-ttl=10s"));
    due = Instant.now().plus(REGISTRATION_TIME).truncatedTo(ChronoUnit.SECONDS);
  }

  @Test
  void eachJobStartsOnceAndItsRecordSurvivesARestartAndARestore() throws Exception {
    testbed.admin().create("jobs", 10_000);
    printMemory("without jobs");
    Set<JobRecord> records = runJobs();

    Coordinators.killAll(cluster);
    startAndCompare("restart", records);

    testbed.shell().run(Manual.commands(Coordinators.RECOVERY_PAGE, "Backups"));
    Coordinators.killAll(cluster);
    testbed.shell().run("rm -r n1 n2 n3");
    Coordinators.restore(cluster, "prod.backup", 0, 1, 2);
    startAndCompare("restore", records);

    assertThat(starts.size()).as("starts of all jobs").isEqualTo(JOBS);
    assertThat(starts.stream().map(Start::job).distinct().count()).isEqualTo(JOBS);
  }

  private Set<JobRecord> runJobs() {
    Schedule schedule = Schedule.of("at " + due, after -> Optional.of(due).filter(after::isBefore));
    try (Agent first = startAgent("first");
        Agent second = startAgent("second");
        Agent third = startAgent("third")) {
      for (Agent agent : List.of(first, second, third)) {
        for (int job = 0; job < JOBS; job++) {
          var _ = agent.group().jobs().schedule(job(job), schedule, task());
        }
      }
      await().atMost(REGISTRATION_TIME.plus(RUN_TIMEOUT)).until(() -> starts.size() >= JOBS);
      long[] delays = starts.stream().mapToLong(Start::delayMillis).sorted().toArray();
      System.out.println(
          "starts after the due time: first "
              + delays[0]
              + " ms, median "
              + delays[JOBS / 2]
              + " ms, last "
              + delays[JOBS - 1]
              + " ms");
      printMemory("after the last start");
      assertThat(delays[0]).as("delay of the first start").isNotNegative();

      return await()
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofSeconds(1))
          .until(
              this::records,
              records ->
                  records.stream()
                          .filter(one -> one.getOutcome() == JobOutcome.JOB_OUTCOME_SUCCEEDED)
                          .count()
                      == JOBS);
    }
  }

  private void startAndCompare(String step, Set<JobRecord> expected) throws InterruptedException {
    cluster.startAll();
    cluster.awaitServing();
    Set<JobRecord> records = records();
    assertThat(expected.stream().filter(record -> !records.contains(record)))
        .as("records that the %s lost or changed", step)
        .isEmpty();

    // A new agent knows nothing of the runs, so only the records can prevent a second start.
    try (Agent agent = startAgent(step)) {
      for (int job = 0; job < JOBS; job += 100) {
        assertThat(agent.group().jobs().runOnce(job(job), due, task()).status())
            .isEqualTo(RunResult.Status.ALREADY_RUN);
      }
    }
    printMemory("after the " + step);
  }

  private Set<JobRecord> records() {
    return Set.copyOf(testbed.admin().jobs());
  }

  private JobTask task() {
    return run ->
        starts.add(new Start(run.name(), System.currentTimeMillis() - due.toEpochMilli()));
  }

  private static Job job(int number) {
    return Job.named("job-" + number).maxLateness(RUN_TIMEOUT.multipliedBy(3));
  }

  private Agent startAgent(String member) {
    return Agent.builder()
        .endpoints(String.join(",", cluster.endpoints()))
        .group("jobs")
        .member(member)
        .start();
  }

  private void printMemory(String when) {
    System.out.println(
        "resident megabytes "
            + when
            + ": "
            + IntStream.range(0, 3)
                .mapToObj(i -> ProcessUsage.of(cluster.pid(i)).residentMegabytes())
                .toList());
  }
}
