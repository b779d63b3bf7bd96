package io.baton.coordinator.rpc.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.coordinator.state.StateFixture;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.proto.v1.Replica;
import io.baton.proto.v1.ReplicaReport;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the validation of replica reports, and the state that operators see. */
final class ReplicationCodecTest {
  private static ReplicaReport.Builder report() {
    return ReplicaReport.newBuilder().setSequence(1).setDataId("x");
  }

  @Test
  void invalidReportsAreRejectedWithTheirField() {
    ReplicaReport.Builder crowded = report();
    for (int i = 0; i <= StateLimits.MAX_REPLICAS; i++) {
      crowded.putStandbyOffsets("m" + i, 1);
    }
    assertRejected("standby_offsets", crowded);
    assertRejected("standby_offsets", report().putStandbyOffsets("not a name", 1));
    assertRejected("sequence", report().setSequence(0));
    assertRejected("offset", report().setOffset(-1));
    assertRejected("data_id", report().setDataId("x".repeat(129)));
  }

  private static void assertRejected(String field, ReplicaReport.Builder report) {
    assertThatThrownBy(() -> ReplicationCodec.decode("replica", report.build()))
        .isInstanceOf(InvalidRequestException.class)
        .hasFieldOrPropertyWithValue("field", "replica." + field);
  }

  @Test
  void aCopyIsListedWithItsLagEvenAfterItsMemberIsGone() {
    StateFixture cluster = StateFixture.withGroup();
    cluster.member("a");
    long standby = cluster.member("b");
    assertThat(ReplicationCodec.encode(cluster.state(), cluster.group("orders"))).isEmpty();
    cluster.accept(
        new GroupCommand.UpdateGroup(
            "orders", GroupSpec.DEFAULT.withSettings(Map.of(GroupSetting.REPLICATION, 3L)), 0));
    long epoch = cluster.lease("orders").epoch();
    send(cluster, "a", report().setSourceEpoch(epoch));
    send(cluster, "b", report().setSourceEpoch(epoch).setOffset(3).setFollowing(true));
    send(cluster, "a", report().setSequence(2).setOffset(10));
    Replica.Builder expected =
        Replica.newBuilder()
            .setMember("b")
            .setDataId("x")
            .setLineage(epoch)
            .setOffset(3)
            .setLag(7)
            .setAppliedLag(7);
    assertThat(ReplicationCodec.replica(cluster.state(), cluster.group("orders"), "b"))
        .hasValue(expected.clone().setPresent(true).setFollowing(true).build());

    cluster.accept(cluster.expiry(standby, "orders"));
    assertThat(
            ReplicationCodec.encode(cluster.state(), cluster.group("orders"))
                .orElseThrow()
                .getReplicas(1))
        .isEqualTo(expected.build());
  }

  private static void send(StateFixture cluster, String id, ReplicaReport.Builder report) {
    Member member = cluster.member("orders", id);
    cluster.accept(
        new AgentCommand.ReportReplica(
            member.session(),
            "orders",
            member.joinRevision(),
            ReplicationCodec.decode("replica", report.build())));
  }
}
