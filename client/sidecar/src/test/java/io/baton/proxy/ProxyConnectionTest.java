package io.baton.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.IoEventLoop;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests handovers that race with a connection whose client has already sent its request. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ProxyConnectionTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration FOREVER = Duration.ofDays(1);
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final int REQUEST = '?';

  private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final ConnectionRouter router = new ConnectionRouter();
  private ProxyListener port;
  private Socket client;
  private ServerSocket former;
  private ServerSocket next;

  @BeforeEach
  void open() throws IOException {
    former = new ServerSocket(0, 5, LOOPBACK);
    next = new ServerSocket(0, 5, LOOPBACK);
    port = new ProxyListener(loop, new InetSocketAddress(LOOPBACK, 0), router, FOREVER);
    client = new Socket(LOOPBACK, port.address().getPort());
    client.getOutputStream().write(REQUEST);
    await().atMost(TIMEOUT).until(() -> loop.submit(port::connections).get() == 1);
  }

  @AfterEach
  void close() throws IOException {
    client.close();
    former.close();
    next.close();
    port.close();
    var _ = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }

  private void setActive(ServerSocket member, long epoch) {
    router.setActive(
        Optional.of(new Backend(new InetSocketAddress(LOOPBACK, member.getLocalPort()), epoch)));
  }

  @Test
  void sendsNothingToAMemberThatIsDemotedDuringTheConnect() throws IOException {
    loop.execute(() -> {
      setActive(former, 7);
      router.setActive(Optional.empty());
    });
    try (Socket accepted = former.accept()) {
      assertThat(accepted.getInputStream().read()).isEqualTo(-1);
    }

    setActive(next, 9);

    try (Socket accepted = next.accept()) {
      assertThat(accepted.getInputStream().read()).isEqualTo(REQUEST);
    }
  }

  @Test
  void aConnectionRefusedDuringAHandoverIsRoutedToTheNextMemberOnce() throws Exception {
    Thread thread = loop.submit(Thread::currentThread).get();
    former.close();
    synchronized (router) {
      setActive(former, 7);
      await().atMost(TIMEOUT).until(() -> thread.getState() == Thread.State.BLOCKED);
      setActive(next, 9);
    }

    try (Socket accepted = next.accept()) {
      assertThat(accepted.getInputStream().read()).isEqualTo(REQUEST);
      // The event loop runs its timers in order, so the retry has run before this task.
      int connections = loop.schedule(port::connections, 200, TimeUnit.MILLISECONDS).get();
      assertThat(connections).isEqualTo(2);
    }
  }

  @Test
  void disconnectsAFormerActiveMemberThatHasStoppedReading() throws IOException {
    setActive(former, 7);
    former.accept().close();
    client.close();
    try (SocketChannel upload = SocketChannel.open(port.address());
        Socket frozen = former.accept()) {
      // Relay one byte first. Until then, a handover would reroute the connection to the next
      // member instead of closing it.
      upload.write(ByteBuffer.wrap(new byte[] {REQUEST}));
      assertThat(frozen.getInputStream().read()).isEqualTo(REQUEST);
      frozen.setReceiveBufferSize(1 << 16);
      upload.configureBlocking(false);
      await().atMost(TIMEOUT).until(() -> upload.write(ByteBuffer.allocate(1 << 22)) == 0);

      setActive(next, 9);

      await().atMost(TIMEOUT).until(() -> port.connections() == 0);
    }
  }

  @Test
  void closesAHeldConnectionAfterTheHoldTimeout() throws IOException {
    try (ProxyListener shortTimeoutListener =
            new ProxyListener(
                loop, new InetSocketAddress(LOOPBACK, 0), router, Duration.ofMillis(1));
        Socket waiting = new Socket(LOOPBACK, shortTimeoutListener.address().getPort())) {
      assertThat(waiting.getInputStream().read()).isEqualTo(-1);
    }
  }

  @Test
  void aClosedConnectionIsGarbageCollected() throws Exception {
    WeakReference<ProxyConnection> connection = loop.submit(this::createClosedConnection).get();

    await()
        .atMost(TIMEOUT)
        .until(() -> {
          System.gc();
          return connection.refersTo(null);
        });
  }

  private WeakReference<ProxyConnection> createClosedConnection() throws IOException {
    ProxySocket socket =
        ProxySocket.of(SocketChannel.open(), new ProxyLoop((IoEventLoop) loop.next()));
    ProxyConnection connection =
        new ProxyConnection(
            socket,
            router,
            FOREVER.toNanos(),
            new BackendResolver(InetAddress::getAllByName, port::address, System::nanoTime),
            new ProxyCounters(),
            new Semaphore(0));
    socket.close();
    return new WeakReference<>(connection);
  }
}
