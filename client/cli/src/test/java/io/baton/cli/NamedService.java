package io.baton.cli;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** A TCP service that responds to every byte with its one-letter name. */
final class NamedService implements AutoCloseable {
  private final ServerSocket socket;
  private final char name;

  NamedService(char name, String host, int port) throws IOException {
    this.name = name;
    socket = new ServerSocket(port, 200, InetAddress.getByName(host));
    new Thread(this::serve).start();
  }

  /** Returns the name of the service that a new connection reaches, or '-' if there is none. */
  static char nameAt(int port) {
    try (Socket client = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return nameAt(client);
    } catch (IOException refused) {
      return '-';
    }
  }

  /** Returns the name of the service that responds, or '-' if the connection has ended. */
  static char nameAt(Socket client) {
    try {
      client.setSoTimeout(60_000);
      client.getOutputStream().write('?');
      int response = client.getInputStream().read();
      return response < 0 ? '-' : (char) response;
    } catch (IOException reset) {
      return '-';
    }
  }

  int port() {
    return socket.getLocalPort();
  }

  private void serve() {
    try {
      while (true) {
        Socket client = socket.accept();
        new Thread(() -> respond(client)).start();
      }
    } catch (IOException closed) {
      // The test has stopped the service.
    }
  }

  private void respond(Socket client) {
    try (client) {
      while (client.getInputStream().read() >= 0) {
        client.getOutputStream().write(name);
      }
    } catch (IOException reset) {
      // The proxy has closed the connection.
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
