package io.baton.jepsen.jobs;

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
 * Without retry no due time starts twice, with retry and the fence none commits twice, and each is
 * run, superseded by a later one, or reported.
 */
@Tag(Area.JOBS)
@Requires({Need.ROOT, Need.NAMESPACES, Need.C_COMPILER, Need.POSTGRES, Need.CRON})
@WithTestbed
final class JobFaultsIT {
  @Test
  @Tag(Tier.SOAK)
  void dueTimesRunOnceThroughAFreezeAKillAndAPartition(Testbed testbed) throws Exception {
    JobFaultsRun run = new JobFaultsRun(testbed, TrialJob.planForBaton(100, 1));

    run.run(Duration.ofMinutes(1));

    run.awaitCommitsOfEveryKind();
  }

  @Test
  @Tag(Tier.SOAK)
  void aThousandDueTimesRunOnceThroughAllFaults(Testbed testbed) throws Exception {
    JobFaultsRun run = new JobFaultsRun(testbed, TrialJob.planForBaton(1_000, 3));

    run.assertAQuarterCommitted(run.run(Duration.ofMinutes(3)));
  }
}
