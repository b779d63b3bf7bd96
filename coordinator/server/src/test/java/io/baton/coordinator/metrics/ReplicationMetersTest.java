package io.baton.coordinator.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.disk.Disks;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.replica.InSyncSet;
import io.baton.coordinator.state.replica.ReplicaDetails;
import io.baton.coordinator.state.replica.ReplicaReport;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.storage.RocksStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReplicationMetersTest {
  @AutoClose private final RocksStore store;
  private final MeasuredNode node;
  private long reports;

  ReplicationMetersTest(@TempDir Path directory) throws IOException {
    store = new RocksStore(directory, Disks.UNLIMITED, IllegalStateException::new);
    node = new MeasuredNode(store);
    node.becomeLeader(1);
  }

  @Test
  void theGaugesDescribeTheStandbysButNotThePrimary() {
    node.accept(new GroupCommand.CreateGroup("plain", GroupSpec.DEFAULT));
    node.accept(
        new GroupCommand.CreateGroup(
            "db", GroupSpec.DEFAULT.withSettings(Map.of(GroupSetting.REPLICATION, 3L))));
    node.join("db", "a", MemberReadiness.READY);
    report("a", 100, 0, false);
    Lease lease = node.start("db", 0);
    report("a", 100, lease.epoch(), false);
    report("a", 900, lease.epoch(), false);
    assertThat(node.scrape())
        .doesNotContainKey("baton_group_synchronous{group=plain}")
        .containsEntry("baton_group_synchronous{group=db}", 1.0)
        .containsEntry("baton_group_in_sync_standbys{group=db}", 0.0)
        .containsEntry("baton_group_min_lag{group=db}", Double.POSITIVE_INFINITY);

    node.join("db", "b", MemberReadiness.READY);
    node.join("db", "c", MemberReadiness.READY);
    report("b", 890, lease.epoch(), true);
    report("c", 600, lease.epoch(), false);
    node.accept(
        new AgentCommand.ProposeInSync(
            lease.session(), "db", new InSyncSet(lease.epoch(), 1, Map.of("a", "a", "b", "b"), 0)));
    assertThat(node.scrape())
        .containsEntry("baton_group_in_sync_standbys{group=db}", 1.0)
        .containsEntry("baton_group_standbys_not_following{group=db}", 1.0)
        .containsEntry("baton_group_min_lag{group=db}", 10.0)
        .containsEntry("baton_group_max_lag{group=db}", 300.0)
        .containsEntry("baton_group_max_applied_lag{group=db}", 300.0)
        .containsEntry("baton_group_max_retained_lag{group=db}", 0.0);

    var stalled =
        new ReplicaDetails(
            OptionalLong.of(100), "paused", "", "", false, 0, 0, List.of(), 0, "", null);
    report("b", 900, lease.epoch(), true, stalled);
    assertThat(node.scrape())
        .containsEntry("baton_group_min_lag{group=db}", 0.0)
        .containsEntry("baton_group_max_applied_lag{group=db}", 800.0);
  }

  private void report(String id, long offset, long sourceEpoch, boolean following) {
    report(id, offset, sourceEpoch, following, null);
  }

  private void report(
      String id,
      long offset,
      long sourceEpoch,
      boolean following,
      @Nullable ReplicaDetails details) {
    Member member = Objects.requireNonNull(node.state().requireGroup("db").member(id));
    var report =
        new ReplicaReport(
            ++reports,
            id,
            offset,
            sourceEpoch,
            node.state().revision(),
            0,
            0,
            Map.of(),
            following,
            details);
    node.accept(
        new AgentCommand.ReportReplica(member.session(), "db", member.joinRevision(), report));
  }
}
