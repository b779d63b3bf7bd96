package io.baton.coordinator.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.raft.snapshot.TestNode;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FastElectionTest {
  @TempDir Path root;
  private TestCluster cluster;

  @BeforeEach
  void prepare() throws Exception {
    cluster = new TestCluster(root, TestCluster.tiny());
    cluster.configure("n1", "n2", "n3");
    cluster.start("n1");
    cluster.startWithoutElectionTimeout("n2");
    cluster.startWithoutElectionTimeout("n3");
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
  }

  @Test
  @Tag(Tier.SLOW)
  void replacesADeadLeaderBeforeTheElectionTimeout() throws Exception {
    assertThat(cluster.leader().config.self()).isEqualTo("n1");
    cluster.createGroups("before-", 3);
    cluster.awaitEqualStates();

    cluster.stop("n1");

    assertThat(cluster.leader().config.self()).isNotEqualTo("n1");
    cluster.createGroups("after-", 3);
    cluster.awaitEqualStates();
  }

  @Test
  @Tag(Tier.SLOW)
  void aRunningLeaderIsNotDeclaredDead() {
    TestNode leader = cluster.leader();

    assertThat(cluster.follower().log.checkPeerDown(leader.config.self()).getEnded()).isFalse();
  }

  /**
   * A coordinator that cannot get a majority to confirm the leader's death must wait for the
   * election timeout.
   */
  @Test
  void onlyAMajorityOfAllVotersCanDeclareALeaderDead() {
    LogEnd own = new LogEnd("n1", 2, 8, false);
    LogEnd second = new LogEnd("n2", 2, 8, false);
    LogEnd third = new LogEnd("n3", 2, 8, false);

    assertThat(own.isMajorityWith(List.of(), 2)).isFalse();
    assertThat(own.isMajorityWith(List.of(), 3)).isFalse();
    assertThat(own.isMajorityWith(List.of(second), 3)).isTrue();
    assertThat(own.isMajorityWith(List.of(second), 4)).isFalse();
    assertThat(own.isMajorityWith(List.of(second, third), 5)).isTrue();
  }

  @Test
  void onlyTheCoordinatorWithTheNewestLogAndThenTheLowestIdStands() {
    LogEnd newerTerm = new LogEnd("n5", 3, 7, false);
    LogEnd longer = new LogEnd("n4", 2, 9, false);
    LogEnd first = new LogEnd("n1", 2, 8, false);
    LogEnd second = new LogEnd("n2", 2, 8, false);

    assertThat(newerTerm.isBestAmong(List.of(longer, first, second))).isTrue();
    assertThat(longer.isBestAmong(List.of(newerTerm, first, second))).isFalse();
    assertThat(longer.isBestAmong(List.of(first, second))).isTrue();
    assertThat(first.isBestAmong(List.of(second))).isTrue();
    assertThat(second.isBestAmong(List.of(first))).isFalse();
  }
}
