package io.baton.coordinator.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.raft.snapshot.TestNode;
import io.baton.coordinator.state.model.Actor;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tier.SOAK)
@Tag(Area.COORDINATORS)
class LeadershipTransferTest {
  private static final RaftConfig.Preferences TIEBREAKER = new RaftConfig.Preferences(false, true);

  @TempDir Path root;
  private TestCluster cluster;

  @BeforeEach
  void prepare() {
    cluster = new TestCluster(root, TestCluster.tiny());
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
  }

  @Test
  void makesEachNamedCoordinatorTheLeader() throws Exception {
    cluster.bootstrap("n1", "n2", "n3");

    for (String id : List.of("n1", "n2", "n3")) {
      await()
          .atMost(TestCluster.TIMEOUT)
          .untilAsserted(() -> {
            assertThat(transfer(id)).succeedsWithin(TestCluster.TIMEOUT);
            assertThat(cluster.leader().config.self()).isEqualTo(id);
          });
    }
  }

  @Test
  void refusesATargetThatIsUnknownOrUnwillingOrDown() throws Exception {
    cluster.preferences.put("n3", TIEBREAKER);
    cluster.bootstrap("n1", "n2", "n3");

    awaitRefusal("n9", "n9 is not a voter");
    awaitRefusal("n3", "n3 has node.avoid-leadership set");
    cluster.stop("n3");
    awaitRefusal("n3", "n3 does not respond");
  }

  @Test
  void aTiebreakerLeadsOnlyUntilAnotherCoordinatorHasCaughtUp() throws Exception {
    cluster.preferences.putAll(Map.of("n2", TIEBREAKER, "n3", TIEBREAKER));
    cluster.bootstrapAndRegister("n1", "n2", "n3");
    cluster.stop("n1");
    cluster.createGroups("g-", 10);

    TestNode preferred = cluster.startWithoutElectionTimeout("n1");

    await().atMost(TestCluster.TIMEOUT).until(preferred::isReadyLeader);
  }

  private CompletableFuture<Void> transfer(String id) {
    return cluster.leader().voterChanges.transferLeadership(id, Actor.SYSTEM);
  }

  private void awaitRefusal(String id, String message) {
    await()
        .atMost(TestCluster.TIMEOUT)
        .untilAsserted(
            () -> assertThatThrownBy(() -> transfer(id).get()).hasMessageContaining(message));
  }
}
