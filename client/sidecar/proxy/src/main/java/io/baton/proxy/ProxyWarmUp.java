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
 * Leads made-up clients through made-up handovers, between two ports of its own on the loopback
 * interface. A proxy whose code has never run falls behind its first clients, and what it hands on
 * late finds a member that is no longer active. The calling thread plays clients and member.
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

  /** Blocks until it is over, or its time is up; returns how many clients had their answer. */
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
      // A proxy works without it, too.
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
      // They have not hung up, so the next epoch cuts them.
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
      throw new SocketTimeoutException("the rehearsal's time is up");
    }
    return Math.toIntExact(left);
  }
}
