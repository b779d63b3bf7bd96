package io.baton.jepsen.coordinators;

import io.baton.jepsen.cluster.BusyLoops;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.members.AgentFleet;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Replaces every coordinator, if possible while it is the leader, on an overloaded machine. The
 * 1,000 agents are configured with the original three endpoints only.
 */
@Tag(Tier.SOAK)
@Tag(Area.COORDINATORS)
@Isolated
@WithTestbed
final class ReplacementIT {
  @Test
  void replacingAllCoordinatorsChangesNoRole(Testbed testbed) throws Exception {
    testbed.closeAfterwards(BusyLoops.perCore(Integer.getInteger("busyLoops", 2)));
    LocalCluster cluster = testbed.startCluster(3);
    AgentFleet fleet = AgentFleet.start(testbed, 1_000, Duration.ofSeconds(5));
    Deque<Integer> old = new ArrayDeque<>(List.of(0, 1, 2));
    List<Integer> fresh = List.of(cluster.plan(), cluster.plan(), cluster.plan());

    try (GroupWriter writer = new GroupWriter(testbed, Duration.ofMillis(100))) {
      for (int next : fresh) {
        int leader = cluster.awaitLeader(Coordinators.TIMEOUT);
        int leaving = old.remove(leader) ? leader : old.remove();
        Coordinators.replace(cluster, leaving, next);
        fleet.assertRolesUnchanged("the replacement of " + cluster.id(leaving));
        writer.assertNoFailure();
      }
    }
  }
}
