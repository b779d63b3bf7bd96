package io.baton.jepsen.upgrade;

import static io.baton.jepsen.upgrade.InstalledRelease.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.jepsen.cluster.AgentArguments;
import io.baton.jepsen.cluster.AgentEvent.Kind;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.FencedRegister;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.Lease;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Release;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * An old coordinator writes groups, members, drains, pauses and history. A new coordinator then
 * opens the directory, and finally the old one again. The CLI must return the same each time.
 */
@Tag(Tier.SOAK)
@Tag(Area.UPGRADES)
@Requires(Need.RELEASES)
@WithTestbed
final class OldDataDirectoryIT {
  private static final String GROUPS =
      """
      group: orders
      ttl: 60s
      promote-deadline: 20s
      min-active: 0
      lock-delay: 100ms
      flap-budget: 5
      zones: [berlin, paris]
      members:
        orders-1: {priority: 3}
        orders-2: {priority: 2}
      checks:
        space: {disk: /, min-free: 1MB, interval: 10s}
      ---
      group: reports
      mode: sharded
      slots: 8
      ttl: 60s
      members:
        reports-1: {weight: 3}
      ---
      group: manual
      mode: n-active
      slots: 2
      failover: manual
      on-coordinator-loss: hold-if-fenced
      """;

  private static final int SLOTS = 9;

  /** The subcommands that change the state, in the order in which they run. */
  private static final List<String> CHANGES =
      List.of(
          "switchover orders --to orders-2 --reason exercise",
          "drain orders orders-1 --reason repair",
          "group create passing",
          "group delete passing --yes",
          "pause reports --reason inventory",
          "pause --cluster --for 12h");

  private static final List<String> QUERIES =
      List.of(
          "status",
          "groups",
          "group describe orders",
          "members",
          "leases",
          "history --limit 10000",
          "explain orders",
          "coordinator list");

  @ParameterizedTest
  @EnumSource
  void bothVersionsOpenTheDataWithoutLoss(Release release, Testbed testbed) throws Exception {
    InstalledRelease old = InstalledRelease.of(release, testbed);
    InstalledRelease current = old.current();
    LocalCluster cluster = testbed.startCluster(ClusterPlan.of(1).withHome(old.home()));
    fill(testbed, old);
    CliResponses before = CliResponses.of(old, QUERIES);

    current.replaceCoordinator(0);
    cluster.awaitServing();
    assertThat(before.missingIn(CliResponses.of(old, QUERIES))).as("the old CLI").isEmpty();
    assertThat(before.missingIn(CliResponses.of(current, QUERIES))).as("the new CLI").isEmpty();

    old.replaceCoordinator(0);
    cluster.awaitServing();
    assertThat(before.missingIn(CliResponses.of(old, QUERIES))).as("after a downgrade").isEmpty();
  }

  private static void fill(Testbed testbed, InstalledRelease old) throws Exception {
    old.baton("apply -f " + Files.writeString(testbed.directory().resolve("groups.yaml"), GROUPS));
    List<String> endpoints = testbed.cluster().endpoints();
    String register = testbed.closeAfterwards(FencedRegister.open()).address();
    long never = Integer.MAX_VALUE;
    for (AgentArguments member :
        List.of(
            AgentArguments.withoutPeriodicWrites(endpoints, "orders", "orders-1", register, never),
            AgentArguments.withoutPeriodicWrites(endpoints, "orders", "orders-2", register, never),
            AgentArguments.shards(endpoints, "reports", "reports-1", register, 2))) {
      var unused = old.startMember(member).await(Kind.READY, TIMEOUT, 0);
    }
    awaitLeases(testbed);
    old.baton(
        "drain --host cellar" + (old.level() < FeatureLevel.THIRD ? "" : " --skip-host-check"));
    for (String change : CHANGES) {
      old.baton(change);
    }
    awaitLeases(testbed);
  }

  /** Waits until each slot's holder has started. After that, nothing changes by itself. */
  private static void awaitLeases(Testbed testbed) throws InterruptedException {
    Await.until(
        "each slot to have a holder",
        TIMEOUT,
        () ->
            testbed.operator().status().getGroupsList().stream()
                    .flatMap(group -> group.getLeasesList().stream())
                    .filter(Lease::getStarted)
                    .count()
                == SLOTS);
  }
}
