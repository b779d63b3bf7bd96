package io.baton.jepsen.upgrade;

import static io.baton.jepsen.upgrade.InstalledRelease.TIMEOUT;
import static io.baton.jepsen.upgrade.MixedCluster.GROUP;
import static io.baton.jepsen.upgrade.MixedCluster.MEMBERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.ReplicaComparator;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Release;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Upgrades three coordinators and three members of an earlier release, one process at a time, while
 * clients write. Each release has a subclass, so that the upgrades can run side by side.
 */
@Tag(Area.UPGRADES)
@Requires(Need.RELEASES)
@WithTestbed
abstract class RollingUpgrade {
  private final Release release;
  private Testbed testbed;
  private InstalledRelease old;
  private InstalledRelease current;

  RollingUpgrade(Release release) {
    this.release = release;
  }

  @BeforeEach
  void install(Testbed given) throws IOException {
    testbed = given;
    old = InstalledRelease.of(release, testbed);
    current = old.current();
  }

  /** With a long TTL and no health checks, a slow machine cannot move the lease. */
  @Test
  @Tag(Tier.GATE)
  void anUpgradeLosesNoChangeAndNoLease() throws Exception {
    MixedCluster cluster = new MixedCluster(old, 30_000, /* healthChecks= */ false);
    upgradeUnderLoad(cluster);
    FeatureLevelSteps level = new FeatureLevelSteps(cluster, old, current);
    level.checkFeaturesBeforeRaise();
    level.raise();
    level.checkFeaturesAfterRaise();
    cluster.checkMembers();
  }

  @Test
  @Tag(Tier.SOAK)
  void bothVersionsWorkTogetherBeforeAndAfterTheLevelIsRaised() throws Exception {
    MixedCluster cluster = new MixedCluster(old, 5_000, /* healthChecks= */ true);
    upgradeUnderLoad(cluster);
    checkBothVersionsComputeTheSameState(cluster);
    String oldMember = cluster.standbys().get(0);
    cluster.replaceMember(oldMember, old);
    FeatureLevelSteps level = new FeatureLevelSteps(cluster, old, current);
    level.checkFeaturesBeforeRaise();

    long roleChanges = cluster.roleChanges();
    level.raiseWithWipedCoordinator();
    level.checkOldCoordinatorsAreRejected();
    assertThat(cluster.roleChanges()).as("role changes during the raise").isEqualTo(roleChanges);

    for (InstalledRelease cli : List.of(old, current)) {
      new MixedHandovers(cluster, oldMember, old.level(), cli).run();
    }
    cluster.checkMembers();
    level.checkFeaturesAfterRaise();
    level.checkJobRecordSurvivesRestart();
    level.checkOldAgentIsNotPromotedWithReplication();
  }

  /** Agents and coordinators may be upgraded in any order, and downgraded until the raise. */
  private void upgradeUnderLoad(MixedCluster cluster) throws Exception {
    WriteLedger ledger = WriteLedger.start(testbed.cluster().endpoints());
    try (ledger) {
      Await.until("the first changes", TIMEOUT, ledger::isWarm);
      List<String> standbys = cluster.standbys();
      cluster.replaceMember(cluster.awaitActive(), current);
      cluster.replaceCoordinators(current, 0, 1, 2);
      cluster.replaceCoordinators(old, 0, 1);
      cluster.replaceCoordinators(current, 0, 1);
      for (String member : standbys) {
        cluster.replaceMember(member, current);
      }
    }
    List<Event> history = testbed.admin().events(0);
    assertThat(ledger.failures()).isEmpty();
    assertThat(WriteLedger.lostChanges(ledger.acknowledged(), history, testbed.admin().groups()))
        .isEmpty();
    assertThat(history)
        .filteredOn(event -> event.getGroup().equals(GROUP))
        .extracting(Event::getCause)
        .doesNotContain(Cause.CAUSE_SESSION_EXPIRED, Cause.CAUSE_FORCED, Cause.CAUSE_DISCONNECTED);
  }

  private void checkBothVersionsComputeTheSameState(MixedCluster cluster) throws Exception {
    cluster.replaceCoordinators(old, 0);
    // The log keeps growing while there are sessions.
    for (String member : MEMBERS) {
      cluster.stopMember(member);
    }
    List<GetStatusResponse> states =
        ReplicaComparator.atSameIndex(testbed.cluster(), List.of(0, 1, 2), TIMEOUT);
    assertThat(ReplicaComparator.areEqual(states)).as(ReplicaComparator.describe(states)).isTrue();
    cluster.replaceCoordinators(current, 0);
    cluster.startMembers(MEMBERS, current);
  }
}
