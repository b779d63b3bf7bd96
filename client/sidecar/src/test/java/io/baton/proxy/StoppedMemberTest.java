package io.baton.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.ActiveMember;
import io.baton.agent.watch.GroupSnapshot;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what a pooled connection sees when its member has stopped and no other one is active. */
final class StoppedMemberTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  /** Shorter than the time for which the proxy waits for a response. */
  private static final int READ_TIMEOUT_MILLIS = 8_000;

  private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final ConnectionRouter router = new ConnectionRouter();
  private final RouteUpdater updater =
      new RouteUpdater(new ProxyTarget.Active(0), router, System::nanoTime);
  private ProxyListener port;
  private Map<Integer, ActiveMember> holder;
  private Socket client;
  private Socket member;

  @BeforeEach
  void connect() throws IOException {
    port =
        new ProxyListener(loop, new InetSocketAddress(LOOPBACK, 0), router, Duration.ofMinutes(1));
    try (ServerSocket service = new ServerSocket(0, 1, LOOPBACK)) {
      String address = "127.0.0.1:" + service.getLocalPort();
      holder = Map.of(0, new ActiveMember(0, 7, "a", address, Map.of(), true));
      report(holder, Map.of());
      client = new Socket(LOOPBACK, port.address().getPort());
      member = service.accept();
    }
    client.setSoTimeout(READ_TIMEOUT_MILLIS);
    member.setSoTimeout(READ_TIMEOUT_MILLIS);
    transfer(client, member);
    transfer(member, client);
  }

  @AfterEach
  void close() throws IOException {
    client.close();
    member.close();
    port.close();
    var _ = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }

  @Test
  void anIdleConnectionWorksDuringTheHandoverAndIsResetAtTheStop() throws IOException {
    report(Map.of(), holder);
    transfer(client, member);
    transfer(member, client);

    reportStop();

    assertReset(client);
    assertReset(member);
  }

  @Test
  void aResponseInFlightIsDeliveredAndThenTheConnectionIsReset() throws Exception {
    transfer(client, member);

    reportStop();
    loop.submit(() -> {}).get();

    transfer(member, client);
    assertReset(client);
  }

  @Test
  void nothingReachesTheMemberAfterItsStopEvenIfAResponseIsOutstanding() throws IOException {
    transfer(client, member);

    reportStop();
    client.getOutputStream().write('!');

    assertReset(member);
    assertReset(client);
  }

  @Test
  void theLastResponseOfAMemberThatHasExitedIsDeliveredWhole() throws Exception {
    byte[] response = new byte[200_000];
    transfer(client, member);
    member.setSendBufferSize(2 * response.length);
    member.getOutputStream().write(response);
    member.close();

    reportStop();
    loop.submit(() -> {}).get();

    assertThat(client.getInputStream().readAllBytes()).hasSameSizeAs(response);
  }

  private void reportStop() {
    report(Map.of(), Map.of());
  }

  private void report(Map<Integer, ActiveMember> actives, Map<Integer, ActiveMember> releasing) {
    updater.onGroupChanged(
        new GroupSnapshot(
            "jobs", 1, true, 1, new TreeMap<>(actives), new TreeMap<>(), new TreeMap<>(releasing)));
  }

  private static void transfer(Socket from, Socket to) throws IOException {
    from.getOutputStream().write('x');
    assertThat(to.getInputStream().read()).isEqualTo('x');
  }

  private static void assertReset(Socket socket) {
    assertThatThrownBy(() -> socket.getInputStream().read()).isInstanceOf(SocketException.class);
  }
}
