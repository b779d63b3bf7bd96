package io.baton.coordinator.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the lineage of replica b, which passes the start offset of the second epoch only after a
 * third epoch has begun, and still reports the second as its source.
 */
final class AbandonedLineageTest {
  private static final long SYNCHRONOUS = 3;

  private final StateFixture cluster = new StateFixture();
  private long firstEpoch;
  private long secondEpoch;

  @BeforeEach
  void runTwoEpochsWhileTheReplicasLag() {
    cluster.create(
        "orders", GroupSpec.DEFAULT.withSettings(Map.of(GroupSetting.REPLICATION, SYNCHRONOUS)));
    for (String id : List.of("a", "b", "c")) {
      cluster.member(id);
      report(id, "10");
      report(id, "10 follows=1");
    }
    firstEpoch = endLease();
    report("a", "50");
    report("a", "50 follows=1");
    secondEpoch = endLease();
  }

  @Test
  void aReplicaTakesALineageThatTheNextHolderContinues() {
    report("a", "50");
    assertThat(cluster.holder("orders")).isEqualTo("a");

    report("b", "60 source=" + secondEpoch);

    assertThat(lineageOf("b")).isEqualTo(secondEpoch);
  }

  @Test
  void aReplicaKeepsItsLineageAfterItsSourceWasPromotedFromABackup() {
    promoteWithDataLoss("a", "30 data=backup");

    report("b", "60 source=" + secondEpoch);

    assertThat(lineageOf("b")).isEqualTo(firstEpoch);
  }

  @Test
  void aReplicaKeepsItsLineageAfterAnOlderCopyWasPromoted() {
    promoteWithDataLoss("c", "30");

    report("b", "60 source=" + secondEpoch);

    assertThat(lineageOf("b")).isEqualTo(firstEpoch);
  }

  @Test
  void aReplicaTakesTheLineageOfARestoredPrimaryOnceItFollowsIt() {
    promoteWithDataLoss("a", "30 data=backup");
    report("a", "30 follows=1");

    report("b", "60 follows=1");

    assertThat(lineageOf("b")).isEqualTo(cluster.lease("orders").epoch());
  }

  /** Ends the current lease, and returns its epoch. */
  private long endLease() {
    long epoch = cluster.lease("orders").epoch();
    cluster.accept(StateFixture.lapsed(cluster.lease("orders"), ChangeCause.PROMOTION_FAILED));
    cluster.accept(StateFixture.stopped(cluster.lease("orders")));
    return epoch;
  }

  private void promoteWithDataLoss(String id, String position) {
    report(id, position);
    cluster.accept(new OperatorCommand.Failover("orders", 0, id, false, true));
    assertThat(cluster.holder("orders")).isEqualTo(id);
  }

  private void report(String id, String words) {
    cluster.accept(
        ReplicationWords.report(
            new ScenarioWords("replica - orders " + words),
            cluster.state(),
            cluster.group("orders"),
            cluster.member("orders", id)));
  }

  private long lineageOf(String id) {
    return Objects.requireNonNull(cluster.group("orders").replication()).replica(id).lineage();
  }
}
