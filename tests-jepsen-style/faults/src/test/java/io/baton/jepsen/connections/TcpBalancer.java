package io.baton.jepsen.connections;

import io.baton.tls.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** Forwards each new connection to the next backend, without health checks. */
final class TcpBalancer implements AutoCloseable {
  private final ServerSocket server;
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final AtomicInteger accepted = new AtomicInteger();

  private interface Task {
    void run() throws IOException;
  }

  TcpBalancer(String host, List<String> backends) throws IOException {
    server = new ServerSocket(0, 50, InetAddress.getByName(host));
    start(() -> {
      while (!server.isClosed()) {
        Socket client = server.accept();
        sockets.add(client);
        String backend = backends.get(accepted.getAndIncrement() % backends.size());
        start(() -> forward(client, HostPort.parse(backend)));
      }
    });
  }

  int port() {
    return server.getLocalPort();
  }

  int accepted() {
    return accepted.get();
  }

  private static void forward(Socket client, HostPort to) throws IOException {
    try (client;
        Socket backend = new Socket(to.host(), to.port())) {
      start(() -> copy(backend, client));
      copy(client, backend);
    }
  }

  private static void copy(Socket from, Socket to) throws IOException {
    try (to) {
      to.setTcpNoDelay(true);
      from.getInputStream().transferTo(to.getOutputStream());
    }
  }

  private static void start(Task task) {
    Thread thread =
        new Thread(() -> {
          try {
            task.run();
          } catch (IOException closed) {
            // One side has closed its socket.
          }
        });
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
