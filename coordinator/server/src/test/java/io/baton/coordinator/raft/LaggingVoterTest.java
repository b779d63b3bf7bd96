package io.baton.coordinator.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.raft.snapshot.TestNode;
import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.state.model.Actor;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tier.SOAK)
@Tag(Area.COORDINATORS)
class LaggingVoterTest {
  @TempDir Path root;
  private TestCluster cluster;

  @BeforeEach
  void prepare() throws IOException {
    cluster = new TestCluster(root, TestCluster.tiny());
    cluster.bootstrapAndRegister("n1", "n2", "n3");
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
  }

  @Test
  void aVoterThatRespondsButCannotCatchUpIsNotReliedOn() throws Exception {
    cluster.stop("n3");
    cluster.createGroups("g-", 400);
    cluster.awaitPurgedLogs();
    TestNode stuck = startWithoutSnapshotSource("n3");
    await()
        .atMost(TestCluster.TIMEOUT)
        .until(() -> peer("n3"), n3 -> n3.lagging() && !n3.isUnreachable());

    TestNode leader = cluster.leader();
    String healthy = leader.config.self().equals("n1") ? "n2" : "n1";
    assertThat(peer(healthy).lagging()).isFalse();
    assertThatThrownBy(() -> leader.voterChanges.transferLeadership("n3", Actor.SYSTEM).join())
        .hasMessageContaining("cannot transfer leadership: n3");
    assertThatThrownBy(() -> leader.voterChanges.remove(healthy, true, Actor.SYSTEM).join())
        .hasMessageContaining("would lose the quorum");
    // The readiness probe compares these two.
    assertThat(stuck.log.status().appliedIndex()).isLessThan(stuck.log.status().committedIndex());

    cluster.stop("n3");
    cluster.start("n3");
    await().atMost(TestCluster.TIMEOUT).until(() -> !peer("n3").lagging());
  }

  /** Starts a node that asks itself for the leader's snapshot, and so never gets it. */
  private TestNode startWithoutSnapshotSource(String id) throws IOException {
    RaftConfig c = cluster.config(id, cluster.listed());
    String own = c.ownAddresses().apiAddress();
    return cluster.start(
        new RaftConfig(
            c.clusterName(),
            id,
            c.bindHost(),
            c.bindPort(),
            c.coordinators(),
            Map.of(),
            Map.of("n1", own, "n2", own),
            c.directory(),
            c.elections(),
            c.retention(),
            c.preferences()));
  }

  private LogStatus.PeerStatus peer(String id) {
    return cluster.leader().log.status().peers().stream()
        .filter(peer -> peer.id().equals(id))
        .findFirst()
        .orElseThrow();
  }
}
