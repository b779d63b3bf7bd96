package io.baton.agent.internal.port;

import static io.baton.agent.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.internal.protocol.agreement.PromiseResponse;
import io.baton.proto.v1.AgreeRequest;
import io.baton.proto.v1.PeerServiceGrpc;
import io.baton.testing.FreePorts;
import io.baton.tls.Audit;
import io.baton.tls.Credentials;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests the connection limits of a member's peer port. Unverified connections must not use up the
 * capacity that is reserved for members.
 */
@Timeout(120)
class PeerServerTest {
  private final List<String> audit = new CopyOnWriteArrayList<>();
  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  private int port;

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable each : opened) {
      each.close();
    }
  }

  @Test
  void unverifiedConnectionsEvictOnlyUnverifiedConnections() throws IOException {
    start(Duration.ofHours(1));
    ManagedChannel member = member();
    Socket first = connectIdle();
    Socket second = connectIdle();

    assertThat(audit()).singleElement().asString().contains("too many unverified connections");
    assertThat(member.getState(false)).isEqualTo(ConnectivityState.READY);
    var _ = member();
    assertThat(first.getInputStream().read()).isEqualTo(-1);
    assertThat(second.getInputStream().read()).isEqualTo(-1);
    assertThat(audit).anyMatch(line -> line.contains("too many connections from members"));
  }

  @Test
  void closesAConnectionThatSendsNoRequest() throws IOException {
    start(Duration.ofMillis(50));

    assertThat(connectIdle().getInputStream().read()).isEqualTo(-1);
    assertThat(audit).singleElement().asString().contains("no authorized request within");
  }

  private List<String> audit() {
    await().atMost(Duration.ofSeconds(20)).until(() -> !audit.isEmpty());
    return audit;
  }

  /** Starts a server that allows one unverified connection and one member connection. */
  private void start(Duration verificationTimeout) throws IOException {
    port = FreePorts.one();
    String address = "127.0.0.1:" + port;
    Audit lines = new Audit(audit::add);
    opened.push(
        PeerServer.start(
            new PeerSettings(address, address, false),
            new PeerAuthorizer(Credentials.NONE, () -> PortAccessPolicy.DENY_ALL, lines),
            new PeerConnections(1, 1, verificationTimeout, lines),
            Runnable::run,
            new PeerHandler(request -> new PromiseResponse(1, "", true), request -> true)));
  }

  private Socket connectIdle() throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    opened.push(socket);
    socket.setSoTimeout(20_000);
    return socket;
  }

  private ManagedChannel member() {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress("127.0.0.1", port)
            .proxyDetector(target -> null)
            .usePlaintext()
            .build();
    opened.push(channel::shutdownNow);
    assertThat(
            PeerServiceGrpc.newBlockingStub(channel)
                .agree(AgreeRequest.getDefaultInstance())
                .getPromisedMillis())
        .isEqualTo(1);
    return channel;
  }
}
