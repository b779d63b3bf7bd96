package io.baton.coordinator.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ratis pitfall 43: a coordinator must keep receiving entries after its log appender fails. */
@Tag(Tier.GATE)
@Tag(Area.COORDINATORS)
class FailedAppenderTest {
  @TempDir Path root;
  private TestCluster cluster;

  @BeforeEach
  void bootstrap() throws Exception {
    cluster = new TestCluster(root, TestCluster.tiny());
    cluster.bootstrapAndRegister("n1", "n2", "n3");
  }

  @AfterEach
  void stop() throws Exception {
    CodeInjectionForTesting.remove(GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST);
    cluster.close();
  }

  @Test
  void aCoordinatorWithANewDiskRejoins() throws Exception {
    String lost = cluster.follower().config.self();
    cluster.stop(lost);
    cluster.wipe(lost);
    cluster.start(lost);
    CountDownLatch failures = failAppender(lost + "~", 3);

    await()
        .atMost(TestCluster.TIMEOUT)
        .ignoreExceptions()
        .untilAsserted(() -> cluster.leader().voterChanges.rejoin(lost, Actor.SYSTEM).get());

    cluster.createGroups("after-", 1);
    cluster.awaitEqualStates();
    assertThat(failures.getCount()).isZero();
  }

  /** Ratis would wait for the voter as if it were a learner, and drop it when the change fails. */
  @Test
  void aVoterThatIsDownDoesNotPreventAddingAnother() throws Exception {
    String voter = cluster.follower().config.self();
    CountDownLatch failures = failAppender(voter, 1);
    cluster.createGroups("before-", 1);
    assertThat(failures.await(TestCluster.TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    cluster.awaitEqualStates();
    cluster.stop(voter);
    await()
        .atMost(TestCluster.TIMEOUT)
        .until(() ->
            cluster.leader().log.status().peers().stream()
                .anyMatch(peer -> peer.id().equals(voter) && peer.silentMillis() > 2_000));
    RaftConfig.Addresses joiner = TestCluster.newPeer("n4");
    List<RaftConfig.Addresses> listed = new ArrayList<>(cluster.listed());
    listed.add(joiner);
    cluster.start(cluster.config("n4", listed));

    cluster
        .leader()
        .voterChanges
        .add(TestCluster.coordinator(joiner), FeatureLevel.LATEST, false, Actor.SYSTEM)
        .get(90, TimeUnit.SECONDS);

    cluster.start(voter);
    cluster.createGroups("after-", 1);
    cluster.awaitEqualStates();
  }

  /**
   * Makes the appender throw instead of sending entries to a peer whose Raft ID has the prefix.
   *
   * @return counts the failures that are still to come
   */
  private static CountDownLatch failAppender(String prefix, int times) {
    CountDownLatch remaining = new CountDownLatch(times);
    CodeInjectionForTesting.put(
        GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST,
        (sender, _, arguments) -> {
          if (arguments[0] instanceof AppendEntriesRequestProto request
              && request.getEntriesCount() > 0
              && request.getServerRequest().getReplyId().toStringUtf8().startsWith(prefix)
              && remaining.getCount() > 0) {
            remaining.countDown();
            throw new IllegalStateException("a failure that the test injected");
          }
          return true;
        });
    return remaining;
  }
}
