package io.baton.jepsen.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.server.Nginx;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Checks the manual's balancer with the faults that {@link BalancerIT} leaves out. */
@Tag(Tier.SOAK)
@Tag(Area.NETWORK)
@Requires({Need.NAMESPACES, Need.HAPROXY, Need.C_COMPILER})
@Isolated
@WithTestbed
final class BalancerFaultsIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final Testbed testbed;
  private final BalancedCluster cluster;

  BalancerFaultsIT(Testbed testbed) throws InterruptedException {
    this.testbed = testbed;
    cluster = new BalancedCluster(testbed, Machine::withShim);
  }

  @Test
  void losingAnyCoordinatorInEitherRoleCostsNoRole() {
    for (Machine victim : cluster.coordinators()) {
      for (Machine leader : List.of(victim, cluster.otherThan(victim).get(0))) {
        String name = victim + ", under the leader " + leader;
        lead(leader);
        cluster.assertCostsNoRole(
            name + ", is cut off from the others",
            () -> victim.partitionFrom(cluster.otherThan(victim)));
        lead(leader);
        cluster.assertCostsNoRole(name + ", is cut off from the balancer too", victim::isolate);
      }
      cluster.assertCostsNoRole(victim + " is frozen", victim::freeze);
      cluster.assertCostsNoRole(
          victim + " has a blocked API port", () -> cluster.blockApiPort(victim));
    }
  }

  @Test
  void theCheckFailsOnlyOnCoordinatorsThatCannotServe() {
    Machine first = cluster.coordinators().get(0);
    List<Machine> others = cluster.otherThan(first);
    cluster.assertCostsNoRole(
        "all disks stall",
        () -> FaultRepair.all(cluster.coordinators().stream().map(Machine::stallDisk).toList()),
        () -> {
          // The disks do not stall at the same instant, so the first can miss a committed entry.
          // Its coordinator then fails the check for as long as another one is ready.
          List<Machine> routable = cluster.routable();
          assertThat(routable).hasSizeGreaterThanOrEqualTo(2).containsAll(cluster.ready());
        });

    lead(others.get(0));
    cluster.assertCostsNoRole(
        first + " is cut off from the leader only",
        () -> first.partitionFrom(List.of(others.get(0))),
        () -> await().atMost(TIMEOUT).until(() -> cluster.routable().equals(others)));

    lead(others.get(0));
    cluster.assertCostsNoRole(first + " is cut off from the balancer too", first::isolate);

    String check = "http://" + testbed.cluster().httpAddress(0) + "/routable";
    others.forEach(Machine::powerOff);
    await().atMost(TIMEOUT).during(Duration.ofSeconds(3)).until(() -> Nginx.get(check).isEmpty());
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(cluster.status()).contains(first + " has no leader"));
  }

  private void lead(Machine leader) {
    await()
        .atMost(TIMEOUT)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofSeconds(1))
        .ignoreExceptions()
        .until(
            () -> testbed.operator().cluster().transferLeadership(leader.name()),
            leader.name()::equals);
  }
}
