package io.baton.coordinator.raft.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.raft.RaftConfig;
import io.baton.coordinator.raft.TestCluster;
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
  void probesEachPortOfEachPeerSeparately(@TempDir Path root) throws Exception {
    RaftConfig.Addresses self = TestCluster.newPeer("n1");
    RaftConfig.Addresses apiOnly = TestCluster.newPeer("n2");
    RaftConfig config =
        new TestCluster(root, TestCluster.tiny()).config("n1", List.of(self, apiOnly));
    List<CoordinatorInfo> coordinators =
        List.of(
            new CoordinatorInfo("n1", "d", self.apiAddress(), self.raftAddress(), "", false),
            new CoordinatorInfo("n2", "d", apiOnly.apiAddress(), apiOnly.raftAddress(), "", false),
            new CoordinatorInfo("n3", "d", apiOnly.raftAddress(), apiOnly.apiAddress(), "", false));
    Server server =
        NettyServerBuilder.forAddress(NetUtils.createSocketAddr(apiOnly.apiAddress()))
            .addService(new RespondingPeer())
            .build()
            .start();
    try (PeerClients peers = new PeerClients(config, TrustSettings.NONE)) {
      await()
          .atMost(TestCluster.TIMEOUT)
          .untilAsserted(() ->
              assertThat(new PeerPortProbe(config, peers).probe(coordinators))
                  .extracting(
                      probe -> probe.id(),
                      probe -> probe.apiFailure().isEmpty() && probe.roundTripMicros() > 0,
                      probe -> probe.raftFailure().isEmpty())
                  .containsExactly(tuple("n2", true, false), tuple("n3", false, true)));
    } finally {
      server.shutdownNow();
    }
  }

  private static final class RespondingPeer extends PeerGrpc.PeerImplBase {
    @Override
    public void describe(DescribeRequest request, StreamObserver<Description> responseObserver) {
      responseObserver.onNext(Description.getDefaultInstance());
      responseObserver.onCompleted();
    }
  }
}
