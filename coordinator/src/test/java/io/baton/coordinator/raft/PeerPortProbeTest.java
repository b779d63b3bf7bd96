package io.baton.coordinator.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.security.TrustSettings;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.internal.v1.DescribeRequest;
import io.baton.internal.v1.Description;
import io.baton.internal.v1.PeerGrpc;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.util.NetUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PeerPortProbeTest {
  @Test
  void eachPortOfTheOthersIsTriedByItself(@TempDir Path root) throws Exception {
    RaftConfig.Addresses self = TestCluster.newPeer("n1");
    RaftConfig.Addresses half = TestCluster.newPeer("n2");
    RaftConfig config = new TestCluster(root, TestCluster.tiny()).config("n1", List.of(self, half));
    List<CoordinatorInfo> all =
        List.of(
            new CoordinatorInfo("n1", "d", self.apiAddress(), self.raftAddress(), "", false),
            new CoordinatorInfo("n2", "d", half.apiAddress(), half.raftAddress(), "", false),
            new CoordinatorInfo("n3", "d", half.raftAddress(), half.apiAddress(), "", false));
    Server server =
        NettyServerBuilder.forAddress(NetUtils.createSocketAddr(half.apiAddress()))
            .addService(new Describing())
            .build()
            .start();
    try (PeerClients peers = new PeerClients(config, TrustSettings.NONE)) {
      await()
          .atMost(TestCluster.PATIENCE)
          .untilAsserted(
              () ->
                  assertThat(new PeerPortProbe(config, peers).to(all))
                      .extracting(
                          way -> way.id(),
                          way -> way.apiFailure().isEmpty() && way.roundTripMicros() > 0,
                          way -> way.raftFailure().isEmpty())
                      .containsExactly(tuple("n2", true, false), tuple("n3", false, true)));
    } finally {
      server.shutdownNow();
    }
  }

  private static final class Describing extends PeerGrpc.PeerImplBase {
    @Override
    public void describe(DescribeRequest request, StreamObserver<Description> answer) {
      answer.onNext(Description.getDefaultInstance());
      answer.onCompleted();
    }
  }
}
