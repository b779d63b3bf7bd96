package io.baton.jepsen.connections;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Checks the manual's balancer in front of the coordinators. Each coordinator is cut off in turn,
 * which includes a leader, and the one that {@code source} or {@code backup} has chosen. {@link
 * BalancerFaultsIT} has the other faults.
 */
@Tag(Tier.SOAK)
@Tag(Area.NETWORK)
@Requires({Need.NAMESPACES, Need.HAPROXY})
@Isolated
@WithTestbed
final class BalancerIT {
  @Test
  void isolatingAnyCoordinatorCostsNoRoleWithAnyAlgorithm(Testbed testbed) throws Exception {
    BalancedCluster cluster = new BalancedCluster(testbed, UnaryOperator.identity());
    for (Machine victim : cluster.coordinators()) {
      cluster.assertCostsNoRole(
          victim + " is cut off from the others",
          () -> victim.partitionFrom(cluster.otherThan(victim)));
    }
    Machine preferred = cluster.coordinators().get(0);
    cluster.assertCostsNoRole(
        "the API port of " + preferred + " is blocked", () -> cluster.blockApiPort(preferred));
  }
}
