package io.baton.coordinator.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.raft.peer.RaftConnectionCheck;
import io.baton.coordinator.raft.snapshot.TestNode;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the classes that access Ratis's timeouts and connections. */
@Tag(Tier.SLOW)
class LeaderStabilityTest {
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
  void ratisUsesTheExtendedTimeoutAndNeverReadsAnEmptyRange() throws Exception {
    cluster.bootstrap("n1", "n2");
    RatisLog log = cluster.follower().log;
    DivisionProperties ratis = log.division().properties();

    delay(log, 300);
    assertThat(log.electionTimeoutExtensionMillis()).isPositive();
    assertThat(ratis.maxRpcTimeoutMs()).isEqualTo(6_000);
    int min = ratis.minRpcTimeoutMs();
    delay(log, 0);
    assertThat(ratis.maxRpcTimeoutMs()).isGreaterThanOrEqualTo(min);
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.COORDINATORS)
  void followersConnectToEachOtherAndReplaceOnlyFailedConnections() throws Exception {
    cluster.bootstrap("n1", "n2", "n3");
    TestNode leader = cluster.leader();
    List<TestNode> followers =
        cluster.nodes.values().stream().filter(node -> !node.equals(leader)).toList();
    RatisLog log = followers.get(0).log;
    RaftPeerId peer = followers.get(1).log.division().getId();
    RaftConnectionCheck check =
        new RaftConnectionCheck(log.division().getRaftServer(), log.timeouts());
    await()
        .atMost(TestCluster.TIMEOUT)
        .ignoreExceptions()
        .until(() ->
            check.channels(peer).stream()
                .allMatch(channel -> channel.getState(false) == ConnectivityState.READY));
    delay(log, 300); // so that a slow machine does not fail the check
    List<ManagedChannel> connected = check.channels(peer);

    check.run(peer.toString());
    assertThat(check.channels(peer)).isEqualTo(connected);

    cluster.stop(followers.get(1).config.self());
    await()
        .atMost(TestCluster.TIMEOUT)
        .until(() -> {
          check.run(peer.toString());
          return connected.stream().allMatch(ManagedChannel::isShutdown);
        });
  }

  private static void delay(RatisLog log, long millis) {
    for (int i = 0; i < ElectionTimeoutPolicy.SAMPLES; i++) {
      log.timeouts().recordSchedulingDelay(millis);
    }
  }
}
