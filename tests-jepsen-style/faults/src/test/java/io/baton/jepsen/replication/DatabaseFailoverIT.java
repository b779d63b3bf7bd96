package io.baton.jepsen.replication;

import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** PostgreSQL and Redis under their recipes, through a switchover, a crash and a partition. */
@Tag(Tier.GATE)
@Tag(Area.DATABASES)
@Requires({Need.ROOT, Need.NAMESPACES, Need.POSTGRES, Need.REDIS})
@WithTestbed
final class DatabaseFailoverIT {
  @ParameterizedTest
  @CsvSource({"POSTGRES, sync-2", "REDIS, async-2"})
  void writesResumeAndNoPromisedCommitIsLost(
      Database database, Configuration configuration, Testbed testbed) throws Exception {
    BatonManager.startCoordinators(testbed, 1);
    // On a slow machine, the default deadline could abort the switchover.
    FailoverManager.Factory baton = cluster -> new BatonManager(cluster, "catch-up-deadline: 1m");

    new DatabaseCluster(testbed, database, configuration, baton)
        .assertSurvives(List.of(Fault.SWITCHOVER, Fault.KILL_NODE, Fault.PARTITION));
  }
}
