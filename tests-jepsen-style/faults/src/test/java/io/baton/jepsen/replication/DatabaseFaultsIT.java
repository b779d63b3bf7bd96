package io.baton.jepsen.replication;

import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Seed;
import io.baton.testing.Tier;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Every {@link Fault} under Baton. The cluster must converge, and keep writing without its
 * coordinators. It may lose no commit in a switchover. In synchronous mode it may lose none at all,
 * and may never have a second primary.
 */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires({Need.ROOT, Need.NAMESPACES, Need.POSTGRES, Need.REDIS})
@WithTestbed
final class DatabaseFaultsIT {
  @ParameterizedTest
  @CsvSource({
    "POSTGRES, sync-2",
    "POSTGRES, sync-3",
    "POSTGRES, async-2",
    "POSTGRES, async-3",
    "REDIS, async-2",
    "REDIS, async-3"
  })
  void everyFaultKeepsTheGuarantees(Database database, Configuration configuration, Testbed testbed)
      throws Exception {
    BatonManager.startCoordinators(testbed, 3);

    new DatabaseCluster(testbed, database, configuration, BatonManager::new)
        .assertSurvives(Fault.shuffled(database, new Random(Seed.get())));
  }
}
