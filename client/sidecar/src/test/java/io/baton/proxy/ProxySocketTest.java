package io.baton.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.grpc.netty.shaded.io.netty.channel.IoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests what rarely happens on the loopback interface: a connect or a write that has to wait. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ProxySocketTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private final IoEventLoopGroup threads =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final ProxyLoop loop = new ProxyLoop(threads.next());
  private ServerSocket member;
  private InetSocketAddress address;

  @BeforeEach
  void listen() throws IOException {
    member = new ServerSocket(0, 1, LOOPBACK);
    address = new InetSocketAddress(LOOPBACK, member.getLocalPort());
  }

  @AfterEach
  void close() throws IOException {
    member.close();
    var _ = threads.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }

  private ProxySocket adopt(SocketChannel channel) throws Exception {
    return threads.submit(() -> ProxySocket.of(channel, loop)).get();
  }

  @Test
  void dataThatWaitsForASlowReceiverSurvivesTheReuseOfTheBuffer() throws Exception {
    SocketChannel channel = SocketChannel.open(address);
    channel.setOption(StandardSocketOptions.SO_SNDBUF, 4_096);
    ProxySocket socket = adopt(channel);
    int piece = 60_000;
    byte[] data = new byte[20 * piece];
    new Random(1).nextBytes(data);

    Runnable writeAll =
        () -> {
          for (int start = 0; start < data.length; start += piece) {
            socket.write(loop.buffer().put(data, start, piece).flip(), _ -> {});
          }
        };
    threads.submit(writeAll).get();

    try (Socket receiver = member.accept()) {
      assertThat(ByteBuffer.wrap(receiver.getInputStream().readNBytes(data.length)))
          .isEqualTo(ByteBuffer.wrap(data));
    }
  }

  @Test
  void aSecondWriteDoesNotWaitForTheAcknowledgementOfTheFirst() throws Exception {
    SocketChannel channel = SocketChannel.open(address);
    ProxySocket socket = adopt(channel);

    for (int i = 0; i < 2; i++) {
      threads.submit(() -> socket.write(ByteBuffer.allocate(1), _ -> {})).get();
    }

    assertThat(channel.getOption(StandardSocketOptions.TCP_NODELAY)).isTrue();
  }

  /** Linux ignores a connect while two others fill the backlog, and repeats it after a second. */
  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.NETWORK)
  @EnabledOnOs(OS.LINUX)
  void anUnansweredConnectCompletesLaterOrTimesOut() throws Exception {
    try (var _ = SocketChannel.open(address);
        var _ = SocketChannel.open(address)) {
      CompletableFuture<String> attempt = new CompletableFuture<>();
      var resolver =
          new BackendResolver(
              InetAddress::getAllByName, () -> new InetSocketAddress(0), System::nanoTime);
      new BackendConnector(
              loop, resolver, new Backend(address, 1), _ -> attempt.complete(""), attempt::complete)
          .start();
      assertThat(attempt.get()).startsWith("connection timed out");
      assertThat(loop.sockets()).isZero();

      ProxySocket socket = adopt(SocketChannel.open());
      CompletableFuture<Optional<IOException>> failure = new CompletableFuture<>();
      threads
          .submit(() -> socket.connect(address, e -> failure.complete(Optional.ofNullable(e))))
          .get();
      assertThat(failure).isNotDone();
      member.accept().close();
      assertThat(failure.get()).isEmpty();
    }
  }
}
