package io.baton.proxy;

import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Warms up the proxy by running synthetic clients through synthetic handovers, between two private
 * ports on the loopback interface. A cold proxy is too slow for its first clients, and data that it
 * forwards late can reach a member that is no longer active. The calling thread acts as both the
 * clients and the member.
 */
final class ProxyWarmUp {
  private static final int HANDOVERS = 20;
  private static final int CLIENTS = 25;
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private final ConnectionRouter router = new ConnectionRouter();
  private final List<Socket> clients = new ArrayList<>();
  private final long deadlineNanos;
  private int responses;

  private ProxyWarmUp(Duration timeout) {
    deadlineNanos = System.nanoTime() + timeout.toNanos();
  }

  /**
   * Runs the warm-up, blocking until it finishes or times out.
   *
   * @return the number of clients that received a response
   */
  static int run(EventLoopGroup threads, Duration timeout) {
    ProxyWarmUp warmUp = new ProxyWarmUp(timeout);
    try (ServerSocket member = new ServerSocket(0, CLIENTS, LOOPBACK);
        ProxyListener port =
            new ProxyListener(
                threads, new InetSocketAddress(LOOPBACK, 0), warmUp.router, timeout)) {
      for (int number = 1; number <= HANDOVERS; number++) {
        warmUp.handOver(port, member, number);
      }
    } catch (IOException ignored) {
      // The warm-up is optional: the proxy also works without it.
    }
    return warmUp.responses;
  }

  private void handOver(ProxyListener port, ServerSocket member, long number) throws IOException {
    InetSocketAddress advertised =
        InetSocketAddress.createUnresolved(LOOPBACK.getHostAddress(), member.getLocalPort());
    try {
      router.setActive(Optional.empty());
      for (int i = 0; i < CLIENTS; i++) {
        sendRequest(port);
      }
      router.setActive(Optional.of(new Backend(advertised, 2 * number)));
      for (int i = 0; i < CLIENTS; i++) {
        echoRequest(member);
      }
      for (Socket client : clients) {
        client.setSoTimeout(millisLeft());
        responses += client.getInputStream().readAllBytes().length;
      }
      // The clients are still connected, so the next epoch makes the proxy close their connections.
      router.setActive(Optional.of(new Backend(advertised, 2 * number + 1)));
    } finally {
      for (Socket client : clients) {
        client.close();
      }
      clients.clear();
    }
  }

  private void sendRequest(ProxyListener port) throws IOException {
    Socket client = new Socket(java.net.Proxy.NO_PROXY);
    clients.add(client);
    client.connect(port.address(), millisLeft());
    client.getOutputStream().write('?');
  }

  private void echoRequest(ServerSocket member) throws IOException {
    member.setSoTimeout(millisLeft());
    try (Socket accepted = member.accept()) {
      accepted.setSoTimeout(millisLeft());
      accepted.getOutputStream().write(accepted.getInputStream().read());
    }
  }

  private int millisLeft() throws SocketTimeoutException {
    long left = Duration.ofNanos(deadlineNanos - System.nanoTime()).toMillis();
    if (left <= 0) {
      throw new SocketTimeoutException("the warm-up timed out");
    }
    return Math.toIntExact(left);
  }
}
