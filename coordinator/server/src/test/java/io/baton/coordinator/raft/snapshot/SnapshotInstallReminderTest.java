package io.baton.coordinator.raft.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.raft.RaftConfig;
import io.baton.coordinator.raft.TestCluster;
import io.baton.coordinator.service.port.SnapshotStore.Position;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the workaround for Ratis pitfall 30 against real Ratis servers. A follower loads a fetched
 * snapshot only when the leader repeats its install notification, which the leader may never do.
 */
@Tag(Tier.SLOW)
final class SnapshotInstallReminderTest {
  @TempDir Path root;
  private TestCluster cluster;

  @BeforeEach
  void bootstrap() throws Exception {
    cluster =
        new TestCluster(
            root,
            new RaftConfig.Retention(1_000_000, Duration.ofHours(1), 1L << 40, 0, 1 << 20, true));
    cluster.bootstrap("n1", "n2", "n3");
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
  }

  /**
   * Reproduces a failure from the torture test (seed 63189014, storm 52). The leader sent one
   * install notification and then resumed replication from its log, which had the entries after
   * all. The follower had fetched the snapshot but did not load it, and rejected every entry for a
   * minute.
   */
  @Test
  void loadsASnapshotThatTheLeaderAnnouncedOnlyOnce() throws Exception {
    TestNode leader = cluster.leader();
    TestNode follower = cluster.follower();
    propose(leader);
    Position snapshot = snapshotEntireLog(leader, follower);

    SnapshotInstallReminder reminder =
        new SnapshotInstallReminder(
            follower.log.division(), TermIndex.valueOf(snapshot.term(), snapshot.index() + 1));
    reminder.remind();
    reminder.remind();

    await()
        .atMost(TestCluster.TIMEOUT)
        .until(() -> follower.callOnCore(() -> follower.replica.stateReplacements) == 1);
    propose(leader);
    long newest = lastIndex(leader);
    await()
        .atMost(TestCluster.TIMEOUT)
        .until(() -> follower.callOnCore(() -> follower.replica.appliedIndex) >= newest);
    assertThat(follower.faults).isEmpty();
  }

  /**
   * Proposes 20 empty rounds and waits until the node's log has grown by at least that many
   * entries.
   */
  private static void propose(TestNode node) {
    int rounds = 20;
    long before = lastIndex(node);
    for (int i = 0; i < rounds; i++) {
      var _ = node.proposeRound(List.of(), List.of());
    }
    await().atMost(TestCluster.TIMEOUT).until(() -> lastIndex(node) >= before + rounds);
  }

  /** Takes a snapshot on the leader that covers every entry in both logs. */
  private static Position snapshotEntireLog(TestNode leader, TestNode follower) {
    Position snapshot;
    do {
      await()
          .atMost(TestCluster.TIMEOUT)
          .until(() ->
              lastIndex(leader) == lastIndex(follower)
                  && leader.callOnCore(() -> leader.replica.appliedIndex) == lastIndex(leader)
                  && follower.callOnCore(() -> follower.replica.appliedIndex) == lastIndex(leader));
      snapshot =
          leader
              .callOnCore(
                  () -> leader.store.draft(leader.replica.state.unorderedEntities()).orElseThrow())
              .publish()
              .orElseThrow();
    } while (snapshot.index() < lastIndex(leader));
    return snapshot;
  }

  private static long lastIndex(TestNode node) {
    TermIndex last = node.log.division().getRaftLog().getLastEntryTermIndex();
    return last == null ? 0 : last.getIndex();
  }
}
