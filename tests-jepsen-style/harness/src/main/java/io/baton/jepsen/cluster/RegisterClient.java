package io.baton.jepsen.cluster;

import io.baton.agent.Lease;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** A client of a {@link FencedRegister} that connects on demand. Thread-safe. */
final class RegisterClient {
  private final String host;
  private final int port;
  private final String writer;
  private @Nullable Connection connection;

  RegisterClient(String address, String writer) {
    int colon = address.lastIndexOf(':');
    this.host = address.substring(0, colon);
    this.port = Integer.parseInt(address.substring(colon + 1));
    this.writer = writer;
  }

  /**
   * Writes to the lease's slot and returns whether the write was accepted. Blocks for one round
   * trip.
   */
  boolean write(Lease lease) throws IOException {
    return write(lease, 0);
  }

  /**
   * Writes to the lease's slot, and includes the local time at which the service found the lease
   * valid.
   */
  synchronized boolean write(Lease lease, long validAtNanos) throws IOException {
    Connection current = connection;
    if (current == null) {
      current = new Connection(new Socket(host, port));
      connection = current;
    }
    try {
      return current.write(lease.slot() + " " + lease.epoch() + " " + writer + " " + validAtNanos);
    } catch (IOException broken) {
      connection = null;
      current.socket.close();
      throw broken;
    }
  }

  private static final class Connection {
    private final Socket socket;
    private final BufferedReader in;
    private final PrintWriter out;

    Connection(Socket socket) throws IOException {
      socket.setTcpNoDelay(true);
      this.socket = socket;
      this.in =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
      this.out = new PrintWriter(socket.getOutputStream(), true, StandardCharsets.UTF_8);
    }

    boolean write(String line) throws IOException {
      out.println(line);
      String response = in.readLine();
      if (response == null) {
        throw new EOFException("the register closed the connection");
      }
      return response.equals("accepted");
    }
  }
}
