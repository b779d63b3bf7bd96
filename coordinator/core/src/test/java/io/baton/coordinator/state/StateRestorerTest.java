package io.baton.coordinator.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.model.MemberLocation;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests restoring from a backup. The restored cluster skips past every epoch that the old cluster
 * can have granted, and grants no lease until the longest TTL has passed (protocol rule 20).
 */
final class StateRestorerTest {
  private static final long NOW = 1_800_000_000;

  private final StateFixture old = new StateFixture();

  StateRestorerTest() {
    old.accept(new ClusterCommand.Found("c", 60_000, 5_000, List.of()));
  }

  private StateFixture restored(String setting) {
    old.create("orders", SpecWords.spec(new ScenarioWords(setting), GroupSpec.DEFAULT));
    old.member("a");
    StateFixture next = new StateFixture(StateRestorer.seed(old.state(), old.nextMillis(), 0));
    next.accept(TestCommands.restore("c", NOW, List.of()));
    next.member("a");
    return next;
  }

  private static void endAllDelays(StateFixture cluster) {
    for (PendingDelay delay : List.copyOf(cluster.state().pendingDelays())) {
      cluster.accept(
          new LeaderCommand.WaitOver(
              delay.group(), delay.kind(), delay.number(), delay.revision()));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"mode=active-passive", "mode=all-active"})
  void notEvenAnOperatorCanGrantALeaseBeforeTheLongestTtlHasPassed(String mode) {
    StateFixture cluster = restored(mode);
    var _ = cluster.send(new OperatorCommand.Failover("orders", 0, "a", true, false));
    assertThat(cluster.holder("orders")).isEmpty();
    assertThat(cluster.state().pendingDelays())
        .anyMatch(delay -> delay.kind() == PendingDelay.Kind.RESTORE && delay.millis() == 60_600);

    endAllDelays(cluster);

    assertThat(cluster.lease("orders").epoch()).isGreaterThan(NOW << 20);
    assertThat(cluster.state().sessions()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"failover=manual", "on-loss=hold-if-fenced"})
  void manualAndHoldIfFencedGroupsWaitForAnOperator(String setting) {
    StateFixture cluster = restored(setting);
    endAllDelays(cluster);
    assertThat(cluster.holder("orders")).isEmpty();

    cluster.accept(new OperatorCommand.Failover("orders", 0, "a", false, false));

    assertThat(cluster.holder("orders")).isEqualTo("a");
  }

  @Test
  void aGroupThatOnlyTakesLocksStillNeedsNoActiveMember() {
    old.create("batch");
    old.create("orders");
    old.member("a");
    long session = old.open("cron");
    long joined =
        old.join(JoinBuilder.of(session, "batch", "cron").withReadiness(MemberReadiness.SYNCING));
    old.accept(new LockCommand.Acquire(session, "batch", joined, 1, "backup", 1, 0, false, 0));
    assertThat(old.state().isJobsOnly(old.group("batch"))).isTrue();

    ClusterState restored = StateRestorer.seed(old.state(), old.nextMillis(), 0);

    assertThat(restored.isJobsOnly(restored.requireGroup("batch"))).isTrue();
    assertThat(restored.isJobsOnly(restored.requireGroup("orders"))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"failover=manual", "set.CROSS_ZONE_FAILOVER=2"})
  void aManualGroupWaitsForAnOperatorEvenIfItWasFirstUsedAfterTheBackup(String setting) {
    old.create("orders", SpecWords.spec(new ScenarioWords(setting), GroupSpec.DEFAULT));
    StateFixture cluster = new StateFixture(StateRestorer.seed(old.state(), old.nextMillis(), 0));
    cluster.accept(TestCommands.restore("c", NOW, List.of()));

    joinInZone(cluster, "east");
    endAllDelays(cluster);

    assertThat(cluster.holder("orders")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {FeatureLevel.SECOND, FeatureLevel.THIRD, FeatureLevel.LATEST})
  void aRestoreKeepsTheFeatureLevel(int level) {
    StateFixture old = new StateFixture(level);

    assertThat(StateRestorer.seed(old.state(), old.nextMillis(), 0).cluster().featureLevel())
        .isEqualTo(level);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRestoredZoneMayBeOutdatedSoItsSlotWaitsForAnOperator(boolean evacuate) {
    old.create(
        "orders",
        SpecWords.spec(new ScenarioWords("set.CROSS_ZONE_FAILOVER=2"), GroupSpec.DEFAULT));
    joinInZone(old, "west");
    old.accept(new OperatorCommand.DrainZone("north", true, 0, 0));
    StateFixture cluster = new StateFixture(StateRestorer.seed(old.state(), old.nextMillis(), 0));
    cluster.accept(TestCommands.restore("c", NOW, List.of()));
    joinInZone(cluster, "east");
    joinInZone(cluster, "west");
    endAllDelays(cluster);
    assertThat(cluster.holder("orders")).isEmpty();
    assertThat(cluster.state().zoneDrains()).containsOnlyKeys("north");

    cluster.accept(
        evacuate
            ? new OperatorCommand.DrainZone("west", true, 0, 0)
            : new OperatorCommand.Failover("orders", 0, "", false, false));

    assertThat(cluster.holder("orders")).isEqualTo(evacuate ? "east-1" : "west-1");
  }

  private static void joinInZone(StateFixture cluster, String zone) {
    cluster.join(
        JoinBuilder.of(cluster.open(zone), "orders", zone + "-1")
            .on(new MemberLocation("", zone, 1, "")));
  }

  @Test
  void theRevisionJumpsAheadEvenIfTheClockIsBehind() {
    assertThat(StateRestorer.firstRevision(NOW << 20, 0)).isEqualTo((NOW << 20) + (1L << 32));
  }

  @Test
  void restoresInQuickSuccessionStartAtIncreasingRevisions() {
    long saved = StateRestorer.firstRevision(7, NOW) + 100;
    assertThat(
            List.of(
                saved,
                StateRestorer.firstRevision(saved, NOW + 10),
                StateRestorer.firstRevision(saved, NOW + 20),
                StateRestorer.firstRevision(7, NOW + 30)))
        .isSorted()
        .doesNotHaveDuplicates();
  }

  @Test
  void skippingRevisionsRaisesLaterEpochsAndBlocksNothing() {
    old.create("orders");
    long seen = old.state().revision() + 40;

    old.accept(new ClusterCommand.SkipRevisions(seen));
    old.accept(new ClusterCommand.SkipRevisions(seen));

    assertThat(old.state().revision()).isEqualTo(seen);
    old.member("a");
    assertThat(old.holder("orders")).isEqualTo("a");
  }

  @Test
  void aGroupCreatedAfterADataRollbackIsBlockedToo() {
    old.accept(new ClusterCommand.Witness(1_000, List.of("*")));
    old.create("orders");
    old.member("a");

    assertThat(old.holder("orders")).isEmpty();
  }

  @Test
  void afterADataRollbackNothingIsGrantedUntilAnOperatorAcknowledges() {
    old.create("orders");
    old.accept(new ClusterCommand.Witness(1_000, List.of("o*")));
    old.member("a");
    assertThat(old.holder("orders")).isEmpty();

    old.accept(new OperatorCommand.Acknowledge("orders"));

    assertThat(old.holder("orders")).isEqualTo("a");
  }
}
