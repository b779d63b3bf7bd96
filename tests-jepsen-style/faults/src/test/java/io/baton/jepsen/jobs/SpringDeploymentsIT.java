package io.baton.jepsen.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Three Spring instances run at least 200 due times through rolling deployments with slow starts,
 * an instance without its database, pauses beyond the TTL, and a hung run. No due time commits
 * twice. Outside the pauses and the hung run every due time commits, so ShedLock in the same
 * processes is never ahead. The system property {@code dueTimes} lengthens the run.
 */
@Tag(Tier.SOAK)
@Tag(Area.JOBS)
@Requires({Need.ROOT, Need.NAMESPACES, Need.POSTGRES})
@WithTestbed
final class SpringDeploymentsIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int DUE_TIMES = Integer.getInteger("dueTimes", 200);

  @Test
  void onBoot3EveryDueTimeCommitsOnce(Testbed testbed) throws Exception {
    assertEveryDueTimeCommitsOnce(new DeploymentRun(testbed, "boot-3"));
  }

  @Test
  void onBoot4EveryDueTimeCommitsOnce(Testbed testbed) throws Exception {
    assertEveryDueTimeCommitsOnce(new DeploymentRun(testbed, "boot-4"));
  }

  private static void assertEveryDueTimeCommitsOnce(DeploymentRun run) throws Exception {
    Instant from = Instant.now().plusSeconds(1);
    run.injectFaults(from, DUE_TIMES);
    Instant to = Instant.now();
    JobHistory history = run.historyUntil(to);

    List<DueTime> all = new ArrayList<>();
    List<DueTime> required = new ArrayList<>();
    List<DueTime> ofShedLock = new ArrayList<>();
    for (TrialJob job : DeploymentRun.BATON_JOBS) {
      for (DueTime due : job.dueTimes(from, to)) {
        all.add(due);
        if (!run.isExcused(job, due)) {
          required.add(due);
          ofShedLock.add(new DueTime(DeploymentRun.shedLockTwin(job).name(), due.millis()));
        }
      }
    }
    long committed = history.count(required, JobHistory.Outcome.COMMITTED);
    long byShedLock = history.count(ofShedLock, JobHistory.Outcome.COMMITTED);
    System.out.printf(
        "%d due times, %d committed, %d twice. Outside the pauses and hung runs: %d due times, %d committed; ShedLock at the same times: %d%n",
        all.size(),
        history.count(all, JobHistory.Outcome.COMMITTED),
        all.stream().filter(history::committedTwice).count(),
        required.size(),
        committed,
        byShedLock);

    assertThat(all).hasSizeGreaterThanOrEqualTo(DUE_TIMES);
    assertThat(history.commits().keySet())
        .as("committed twice")
        .filteredOn(
            due -> !due.job().startsWith(JobKind.SHEDLOCK.prefix()) && history.committedTwice(due))
        .isEmpty();
    assertThat(required)
        .as("not committed")
        .filteredOn(due -> !history.commits().containsKey(due))
        .isEmpty();
    assertThat(byShedLock).as("ShedLock's commits").isBetween(committed / 2, committed);
  }

  @Test
  void aDirectCallOnADrainedMemberThrowsAndDoesNotRun(Testbed testbed) throws Exception {
    Postgres postgres = Postgres.start(testbed.machine("database"));
    Machine machine = testbed.machine("a");
    testbed.startCluster(1);
    testbed.createGroup(SpringProgram.GROUP, GroupSpec.getDefaultInstance());
    SpringProgram program = new SpringProgram(testbed, postgres, List.of(), "boot-3");
    ChildProcess first =
        program.start(machine, "--trial.direct-call=true", "--spring.main.keep-alive=true");
    await().atMost(TIMEOUT).until(() -> machine.readLog("spring").contains("trial: ready"));
    assertThat(machine.readLog("spring")).contains("trial: called directly");
    var drain = testbed.operator().drain(SpringProgram.GROUP, "spring-a");
    var _ = first.stop();
    drain.await(TIMEOUT);

    program.start(machine, "--trial.direct-call=true");

    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(machine.readLog("spring"))
                .containsSubsequence("LocksUnavailableException", "this member is drained"));
    assertThat(machine.readLog("spring")).containsOnlyOnce("trial: called directly");
  }
}
