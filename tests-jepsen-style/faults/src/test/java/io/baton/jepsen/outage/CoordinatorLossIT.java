package io.baton.jepsen.outage;

import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs {@link CoordinatorLoss} with outages that are just long enough for every lease to expire.
 */
@Tag(Tier.SOAK)
@Tag(Area.COORDINATORS)
@Requires({Need.ROOT, Need.NAMESPACES, Need.POSTGRES, Need.PYTHON, Need.RELEASES})
@Isolated // A promise outlasts a stall of only about a second.
@WithTestbed
final class CoordinatorLossIT {
  private static final Duration OUTAGE = Deployment.TTL.plusSeconds(5);

  @Test
  void noServiceStops(Testbed testbed) throws Exception {
    CoordinatorLoss.run(new Deployment(testbed, 1, Deployment.SHORT_WAIT), OUTAGE, OUTAGE);
  }
}
