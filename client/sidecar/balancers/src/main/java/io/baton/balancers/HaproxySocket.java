package io.baton.balancers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A client for HAProxy's runtime API. Each request uses its own connection, which HAProxy closes
 * after the response.
 */
final class HaproxySocket {
  /** The column that holds the server name in the output of {@code show servers state}. */
  private static final int SERVER_NAME_COLUMN = 3;

  private static final int TIMEOUT_SECONDS = 5;

  private final SocketAddress address;

  /**
   * Creates a client without connecting.
   *
   * @param socketAddress a Unix socket path, or host:port
   */
  HaproxySocket(String socketAddress) {
    int colon = socketAddress.lastIndexOf(':');
    address =
        socketAddress.matches("[^/]+:[0-9]{1,5}")
            ? new InetSocketAddress(
                socketAddress.substring(0, colon),
                Integer.parseInt(socketAddress.substring(colon + 1)))
            : UnixDomainSocketAddress.of(socketAddress);
  }

  /** Returns the names of a backend's servers. */
  Set<String> servers(String backend) throws IOException {
    Set<String> names = new TreeSet<>();
    for (String line : send("show servers state " + backend).lines().toList()) {
      String[] columns = line.split(" ", -1);
      if (columns.length > SERVER_NAME_COLUMN && columns[1].equals(backend)) {
        names.add(columns[SERVER_NAME_COLUMN]);
      }
    }
    if (names.isEmpty()) {
      throw new IOException("HAProxy backend " + backend + " does not exist or has no servers");
    }
    return names;
  }

  /** Sends all commands in one request and returns HAProxy's error messages, if any. */
  List<String> execute(List<String> commands) throws IOException {
    return send(String.join("; ", commands)).lines().filter(HaproxySocket::isError).toList();
  }

  /**
   * Returns whether a response line is an error. The lines that confirm an unchanged or a changed
   * address are not.
   */
  private static boolean isError(String line) {
    return !line.isBlank()
        && !line.startsWith("no need to change")
        && !line.contains(" changed from ");
  }

  /**
   * Sends one line and reads the response until the connection closes. A timer closes the
   * connection after the timeout, so the call cannot block forever.
   */
  private String send(String line) throws IOException {
    try (SocketChannel channel =
        address instanceof UnixDomainSocketAddress
            ? SocketChannel.open(StandardProtocolFamily.UNIX)
            : SocketChannel.open()) {
      var unused =
          CompletableFuture.runAsync(
              () -> closeChannel(channel),
              CompletableFuture.delayedExecutor(TIMEOUT_SECONDS, TimeUnit.SECONDS));
      if (!channel.connect(address)) {
        throw new IOException("cannot connect to " + address);
      }
      ByteBuffer request = ByteBuffer.wrap((line + "\n").getBytes(StandardCharsets.US_ASCII));
      while (request.hasRemaining()) {
        int written = channel.write(request);
        assert written >= 0;
      }
      return readResponse(channel);
    }
  }

  private static void closeChannel(SocketChannel channel) {
    try {
      channel.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String readResponse(SocketChannel channel) throws IOException {
    StringBuilder text = new StringBuilder();
    ByteBuffer buffer = ByteBuffer.allocate(8_192);
    while (channel.read(buffer) >= 0) {
      text.append(StandardCharsets.US_ASCII.decode(buffer.flip()));
      buffer.clear();
    }
    return text.toString();
  }
}
