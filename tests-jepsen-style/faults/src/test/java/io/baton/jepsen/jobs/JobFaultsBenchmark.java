package io.baton.jepsen.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Prints how many runs Baton and ShedLock repeat or lose under the same faults. The system
 * properties {@code dueTimes} and {@code minutes} set the load, which can be up to 500 per minute.
 */
@Tag(Tier.BENCHMARK)
@Tag(Area.JOBS)
@Requires({Need.ROOT, Need.NAMESPACES, Need.C_COMPILER, Need.POSTGRES, Need.CRON})
@WithTestbed
final class JobFaultsBenchmark {
  @Test
  void comparedWithShedLock(Testbed testbed) throws Exception {
    int minutes = Integer.getInteger("minutes", 3);
    JobFaultsRun run =
        new JobFaultsRun(testbed, TrialJob.plan(Integer.getInteger("dueTimes", 1_000), minutes));

    JobHistory history = run.run(Duration.ofMinutes(minutes));

    run.assertAQuarterCommitted(history);
    assertThat(run.dueTimes(JobKind.SHEDLOCK_DEFAULT))
        .as("the control")
        .anyMatch(history::committedTwice);
  }
}
