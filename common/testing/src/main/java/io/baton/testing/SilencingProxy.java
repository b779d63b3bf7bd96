package io.baton.testing;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Forwards connections to a loopback port, and can silence the open ones without closing them, as a
 * machine does that loses power. Later connections work. Thread-safe.
 */
public final class SilencingProxy implements AutoCloseable {
  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final List<Link> links = new CopyOnWriteArrayList<>();

  private record Link(Socket client, Socket target, AtomicLong responseBytesLeft) {}

  private interface Task {
    void run() throws IOException;
  }

  /** Starts listening on a free port. */
  public SilencingProxy(int targetPort) throws IOException {
    start(() -> {
      while (!server.isClosed()) {
        Link link =
            new Link(
                server.accept(),
                new Socket(InetAddress.getLoopbackAddress(), targetPort),
                new AtomicLong(Long.MAX_VALUE));
        links.add(link);
        start(() -> copy(link.client(), link.target(), new AtomicLong(Long.MAX_VALUE)));
        start(() -> copy(link.target(), link.client(), link.responseBytesLeft()));
      }
    });
  }

  /** Returns the address for clients, as {@code host:port}. */
  public String address() {
    return "127.0.0.1:" + server.getLocalPort();
  }

  /** Returns the number of connections that have been accepted. */
  public int accepted() {
    return links.size();
  }

  /** Lets each open connection deliver only this many more bytes to its client. */
  public void silenceAfter(long bytes) {
    links.forEach(link -> link.responseBytesLeft().set(bytes));
  }

  private static void copy(Socket from, Socket to, AtomicLong bytesLeft) throws IOException {
    to.setTcpNoDelay(true);
    InputStream input = from.getInputStream();
    byte[] buffer = new byte[8_192];
    for (int read = input.read(buffer); read >= 0; read = input.read(buffer)) {
      long allowed = Math.max(0, bytesLeft.getAndAdd(-read));
      to.getOutputStream().write(buffer, 0, (int) Math.min(read, allowed));
    }
    if (bytesLeft.get() > 0) {
      to.shutdownOutput();
    }
  }

  private static void start(Task task) {
    Thread thread =
        new Thread(
            () -> {
              try {
                task.run();
              } catch (IOException closed) {
                // A socket has been closed, which ends its thread.
              }
            },
            "silencing-proxy");
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Link link : links) {
      link.client().close();
      link.target().close();
    }
  }
}
