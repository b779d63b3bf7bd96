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
 * Warms up the proxy by running synthetic clients through synthetic handovers, between two private ports on the loopback interface. A cold proxy is too slow for its first clients, and data that it forwards late can reach a member that is no longer active. The calling thread acts as both the clients and the member.
 */
final class ProxyWarmUp {
  private static final int HANDOVERS = 20;
  private static final int CLIENTS = 25;
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private final ConnectionRouter destination = new ConnectionRouter();
  private final List<Socket> clients = new ArrayList<>();
  private final long endNanos;
  private int answered;

  private ProxyWarmUp(Duration limit) {
    endNanos = System.nanoTime() + limit.toNanos();
  }

  /**
   * Runs the warm-up, blocking until it finishes or times out.
   * @return the number of clients that received a response
   */
  static int hold(EventLoopGroup threads, Duration limit) {
    ProxyWarmUp rehearsal = new ProxyWarmUp(limit);
    try (ServerSocket member = new ServerSocket(0, CLIENTS, LOOPBACK);
        ProxyListener port =
            new ProxyListener(
                threads, new InetSocketAddress(LOOPBACK, 0), rehearsal.destination, limit)) {
      for (int number = 1; number <= HANDOVERS; number++) {
        rehearsal.handOver(port, member, number);
      }
    } catch (IOException cutShort) {
      // The warm-up is optional: the proxy also works without it.
    }
    return rehearsal.answered;
  }

  private void handOver(ProxyListener port, ServerSocket member, long number) throws IOException {
    InetSocketAddress advertised =
        InetSocketAddress.createUnresolved(LOOPBACK.getHostAddress(), member.getLocalPort());
    try {
      destination.changed(Optional.empty());
      for (int i = 0; i < CLIENTS; i++) {
        ask(port);
      }
      destination.changed(Optional.of(new ActiveBackend(advertised, 2 * number)));
      for (int i = 0; i < CLIENTS; i++) {
        answer(member);
      }
      for (Socket client : clients) {
        client.setSoTimeout(millisLeft());
        answered += client.getInputStream().readAllBytes().length;
      }
      // The clients are still connected, so the next epoch makes the proxy close their connections.
      destination.changed(Optional.of(new ActiveBackend(advertised, 2 * number + 1)));
    } finally {
      for (Socket client : clients) {
        client.close();
      }
      clients.clear();
    }
  }

  private void ask(ProxyListener port) throws IOException {
    Socket client = new Socket(java.net.Proxy.NO_PROXY);
    clients.add(client);
    client.connect(port.address(), millisLeft());
    client.getOutputStream().write('?');
  }

  private void answer(ServerSocket member) throws IOException {
    member.setSoTimeout(millisLeft());
    try (Socket led = member.accept()) {
      led.setSoTimeout(millisLeft());
      led.getOutputStream().write(led.getInputStream().read());
    }
  }

  private int millisLeft() throws SocketTimeoutException {
    long left = Duration.ofNanos(endNanos - System.nanoTime()).toMillis();
    if (left <= 0) {
      throw new SocketTimeoutException("the warm-up timed out");
    }
    return Math.toIntExact(left);
  }
}
