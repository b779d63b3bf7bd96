package io.baton.coordinator.raft.voters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.baton.coordinator.raft.RaftConfig;
import io.baton.coordinator.raft.TestCluster;
import io.baton.coordinator.raft.peer.PeerClients;
import io.baton.coordinator.security.TrustSettings;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.internal.v1.DescribeRequest;
import io.baton.internal.v1.Description;
import io.baton.internal.v1.PeerGrpc;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.util.NetUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PeerClientsTest {
  @Test
  void theFirstCallAfterAPeerRestartsReachesIt(@TempDir Path root) throws Exception {
    RaftConfig.Addresses peer = TestCluster.newPeer("n2");
    RaftConfig config =
        new TestCluster(root, TestCluster.tiny())
            .config("n1", List.of(TestCluster.newPeer("n1"), peer));
    List<CoordinatorInfo> coordinators =
        List.of(new CoordinatorInfo("n2", "d", peer.apiAddress(), "", "", false));
    try (PeerClients peers = new PeerClients(config, TrustSettings.NONE)) {
      PeerCapabilityQuery capabilities = new PeerCapabilityQuery("n1", peers);
      assertThat(capabilities.notRequiringTls(coordinators).join()).containsExactly("n2");
      assertThat(peers.describe("n2", peer.apiAddress())).isEmpty();

      Server server =
          NettyServerBuilder.forAddress(NetUtils.createSocketAddr(peer.apiAddress()))
              .addService(new TlsRequiringPeer())
              .build()
              .start();
      try {
        // The call may time out on a slow machine. Only a cached connection failure causes
        // UNAVAILABLE.
        assertThat(String.valueOf(catchThrowable(() -> peers.to(peer).describe("n1"))))
            .doesNotContain("UNAVAILABLE");
        await()
            .atMost(TestCluster.TIMEOUT)
            .until(() -> capabilities.notRequiringTls(coordinators).join().isEmpty());
      } finally {
        server.shutdownNow();
      }
    }
  }

  @Test
  void aCallOutlastsAConnectionAttemptFromBeforeThePeersRestart(@TempDir Path root)
      throws Exception {
    RaftConfig.Addresses peer = TestCluster.newPeer("n2");
    RaftConfig config =
        new TestCluster(root, TestCluster.tiny())
            .config("n1", List.of(TestCluster.newPeer("n1"), peer));
    InetSocketAddress address = NetUtils.createSocketAddr(peer.apiAddress());
    Server server =
        NettyServerBuilder.forAddress(address).addService(new TlsRequiringPeer()).build();
    try (PeerClients peers = new PeerClients(config, TrustSettings.NONE)) {
      CompletableFuture<Throwable> failure;
      Socket attempt;
      try (ServerSocket dying = new ServerSocket(address.getPort(), 1, address.getAddress())) {
        dying.setSoTimeout((int) TestCluster.TIMEOUT.toMillis());
        failure =
            CompletableFuture.supplyAsync(
                () -> catchThrowable(() -> peers.to(peer).describe("n1")));
        attempt = dying.accept();
      }
      server.start();
      attempt.close();

      assertThat(String.valueOf(failure.get())).doesNotContain("UNAVAILABLE");
    } finally {
      server.shutdownNow();
    }
  }

  /** A machine that has lost power resets an old connection only when data arrives on it. */
  @Test
  void aDescriptionIsRequestedAgainAfterAConnectionError(@TempDir Path root) throws Exception {
    RaftConfig.Addresses peer = TestCluster.newPeer("n2");
    RaftConfig config =
        new TestCluster(root, TestCluster.tiny())
            .config("n1", List.of(TestCluster.newPeer("n1"), peer));
    Server server =
        NettyServerBuilder.forAddress(NetUtils.createSocketAddr(peer.apiAddress()))
            .addService(new OnceUnavailablePeer())
            .build()
            .start();
    try (PeerClients peers = new PeerClients(config, TrustSettings.NONE)) {
      assertThat(String.valueOf(catchThrowable(() -> peers.to(peer).describe("n1"))))
          .doesNotContain("UNAVAILABLE");
    } finally {
      server.shutdownNow();
    }
  }

  private static final class OnceUnavailablePeer extends PeerGrpc.PeerImplBase {
    private final AtomicBoolean failed = new AtomicBoolean();

    @Override
    public void describe(DescribeRequest request, StreamObserver<Description> responseObserver) {
      if (failed.getAndSet(true)) {
        responseObserver.onNext(Description.getDefaultInstance());
        responseObserver.onCompleted();
      } else {
        responseObserver.onError(Status.UNAVAILABLE.asException());
      }
    }
  }

  private static final class TlsRequiringPeer extends PeerGrpc.PeerImplBase {
    @Override
    public void describe(DescribeRequest request, StreamObserver<Description> responseObserver) {
      responseObserver.onNext(Description.newBuilder().setRequiresTls(true).build());
      responseObserver.onCompleted();
    }
  }
}
