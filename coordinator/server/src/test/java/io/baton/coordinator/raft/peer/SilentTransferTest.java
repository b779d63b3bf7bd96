package io.baton.coordinator.raft.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.connection.internal.ConnectionPool;
import io.baton.coordinator.raft.RaftConfig;
import io.baton.coordinator.raft.TestCluster;
import io.baton.coordinator.security.TrustSettings;
import io.baton.testing.Area;
import io.baton.testing.SilencingProxy;
import io.baton.testing.Tier;
import io.baton.tls.Credentials;
import io.baton.tls.HostPort;
import io.grpc.Channel;
import io.grpc.Server;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the connections on which backups, snapshots and relayed calls have no short deadline. */
@Tag(Tier.SOAK)
@Tag(Area.NETWORK)
final class SilentTransferTest {
  /** Includes an empty SETTINGS frame. */
  private static final String HTTP2_PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0";

  @Test
  void aStreamFromASilentCoordinatorEndsBeforeItsDeadline(@TempDir Path root) throws Exception {
    RaftConfig config =
        new TestCluster(root, TestCluster.tiny()).config("n1", List.of(TestCluster.newPeer("n1")));
    Server server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .addService(new HealthStatusManager().getHealthService())
            .build()
            .start();
    try (SilencingProxy path = new SilencingProxy(server.getPort());
        ConnectionPool operator = new ConnectionPool(Credentials.NONE);
        PeerClients peers = new PeerClients(config, TrustSettings.NONE)) {
      List<Iterator<HealthCheckResponse>> streams =
          List.of(
              open(operator.channelTo(path.address())), open(peers.channel("n2", path.address())));

      path.silenceAfter(0);

      assertThat(streams)
          .allSatisfy(
              stream -> assertThatThrownBy(stream::next).hasMessageStartingWith("UNAVAILABLE"));
    } finally {
      server.shutdownNow();
    }
  }

  @Test
  void theRaftPortClosesTheConnectionOfASilentPeer(@TempDir Path root) throws Exception {
    TestCluster cluster = new TestCluster(root, TestCluster.tiny());
    try {
      cluster.bootstrap("n1");
      assertThat(cluster.leader()).isNotNull();
      HostPort port = HostPort.parse(cluster.raftAddress(0));
      try (Socket peer = new Socket(port.host(), port.port())) {
        peer.setSoTimeout(60_000);
        peer.getOutputStream().write(HTTP2_PREFACE.getBytes(StandardCharsets.US_ASCII));

        assertThat(peer.getInputStream().readAllBytes())
            .as("the data until the close")
            .isNotEmpty();
      }
    } finally {
      cluster.close();
    }
  }

  private static Iterator<HealthCheckResponse> open(Channel channel) {
    Iterator<HealthCheckResponse> stream =
        HealthGrpc.newBlockingStub(channel)
            .withDeadlineAfter(1, TimeUnit.MINUTES)
            .watch(HealthCheckRequest.getDefaultInstance());
    assertThat(stream.next()).isNotNull();
    return stream;
  }
}
