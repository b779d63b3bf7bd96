package io.baton.coordinator.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.policy.PlacementExplanation;
import io.baton.coordinator.state.replica.InSyncSet;
import io.baton.coordinator.state.replica.ReplicatedData;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the bounds of the records of replicated data, and what a restore keeps of them. */
final class ReplicatedDataTest {
  private static final long ASYNCHRONOUS = 2;
  private static final long SYNCHRONOUS = 3;

  private StateFixture cluster = new StateFixture();

  @BeforeEach
  void startPrimaryAndStandby() {
    start(SYNCHRONOUS);
  }

  private void start(long replication) {
    cluster.create(
        "orders", GroupSpec.DEFAULT.withSettings(Map.of(GroupSetting.REPLICATION, replication)));
    for (String id : List.of("a", "b")) {
      cluster.member(id);
      cluster.accept(report(id, "10"));
      cluster.accept(report(id, "10 follows=1"));
    }
  }

  private Command report(String id, String words) {
    return ReplicationWords.report(
        new ScenarioWords("replica - orders " + words),
        cluster.state(),
        cluster.group("orders"),
        cluster.member("orders", id));
  }

  private ReplicatedData data() {
    return Objects.requireNonNull(cluster.group("orders").replication());
  }

  @Test
  void onlyAbsentCopiesOutsideTheInSyncSetAreEvicted() {
    Lease lease = cluster.lease("orders");
    cluster.accept(
        new AgentCommand.ProposeInSync(
            lease.session(),
            "orders",
            new InSyncSet(lease.epoch(), 1, Map.of("a", "a1", "b", "b1"), 0)));
    for (int i = 2; i < StateLimits.MAX_REPLICAS; i++) {
      cluster.member("m" + i);
      cluster.accept(report("m" + i, "5"));
    }
    cluster.accept(cluster.expiry(cluster.member("orders", "b").session(), "orders"));
    cluster.member("late");
    cluster.assertRejected(Outcome.Code.LIMIT, "replica", report("late", "5"));

    cluster.accept(cluster.expiry(cluster.member("orders", "m7").session(), "orders"));
    cluster.accept(report("late", "5"));
    assertThat(data().replicas()).containsKeys("b", "late").doesNotContainKey("m7");
  }

  @Test
  void theLagOfAnOldCopyStaysKnownAfterManyFailedPromotions() {
    cluster.accept(report("b", "50"));
    for (int offset = 20; offset <= 100; offset++) {
      cluster.accept(StateFixture.lapsed(cluster.lease("orders"), ChangeCause.PROMOTION_FAILED));
      cluster.accept(StateFixture.stopped(cluster.lease("orders")));
      cluster.accept(report("a", Integer.toString(offset)));
    }
    assertThat(data().lineages().all()).hasSize(StateLimits.LINEAGES_KEPT);
    assertThat(data().lag(data().replica("b"))).as("b diverged at 20").hasValue(80);
  }

  @Test
  void theHolderHasNoLagEvenIfAStandbyHasReportedLater() {
    cluster.accept(report("b", "50 follows=1"));
    assertThat(data().lag(data().replica("a"))).hasValue(0);
  }

  private void restartAllAndReturnTheReplicaFirst() {
    cluster = new StateFixture();
    start(ASYNCHRONOUS);
    for (String id : List.of("b", "a")) {
      cluster.accept(cluster.expiry(cluster.member("orders", id).session(), "orders"));
    }
    cluster.member("b");
    cluster.accept(report("b", "10"));
    assertThat(PlacementExplanation.heldBack(cluster.state(), cluster.group("orders")))
        .containsValue(FailoverRule.GATHERING);
  }

  @Test
  void aRestartingGroupWaitsForItsLatestPrimary() {
    restartAllAndReturnTheReplicaFirst();
    cluster.member("a");
    cluster.accept(report("a", "30"));
    assertThat(cluster.holder("orders")).isEqualTo("a");
  }

  @Test
  void aRestartingGroupWaitsNoLongerThanGather() {
    restartAllAndReturnTheReplicaFirst();
    long joined = cluster.member("orders", "b").joinRevision();
    cluster.accept(new LeaderCommand.WaitOver("orders", PendingDelay.Kind.GATHER, 0, joined));
    assertThat(cluster.holder("orders")).isEqualTo("b");
  }

  @Test
  void afterARestoreAnOperatorChoosesThePrimary() {
    cluster = new StateFixture(StateRestorer.seed(cluster.state(), cluster.nextMillis(), 0));
    long restored = cluster.accept(TestCommands.restore("c", 1_000, List.of())).revision();
    cluster.accept(new LeaderCommand.WaitOver("", PendingDelay.Kind.RESTORE, 0, restored));
    for (String id : List.of("a", "b")) {
      cluster.member(id);
      cluster.accept(report(id, "20"));
    }
    assertThat(PlacementExplanation.heldBack(cluster.state(), cluster.group("orders")))
        .containsValue(FailoverRule.DATA_UNVERIFIED);

    cluster.accept(new OperatorCommand.Failover("orders", 0, "b", false, true));
    assertThat(cluster.holder("orders")).isEqualTo("b");
    assertThat(data().inSync().members()).containsOnlyKeys("b");
  }
}
