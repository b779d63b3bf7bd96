package io.baton.balancers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A client for HAProxy's runtime API. Each request uses its own connection, which HAProxy closes
 * after the response.
 */
final class HaproxySocket {
  /** The column that holds the server name in the output of {@code show servers state}. */
  private static final int SERVER_NAME_COLUMN = 3;

  private static final int ADMIN_STATE_COLUMN = 6;

  /** The flag of the admin state that only records that the configuration says "disabled". */
  private static final int CONFIGURED_AS_DISABLED = 0x04;

  /** Keeps a request within HAProxy's buffer, which is 16 KiB by default. */
  private static final int COMMANDS_PER_REQUEST = 32;

  private static final int TIMEOUT_SECONDS = 5;

  private final SocketAddress address;
  private final String name;

  /**
   * Creates a client without connecting.
   *
   * @param socketAddress a Unix socket path, or host:port
   */
  HaproxySocket(String socketAddress) {
    name = socketAddress;
    int colon = socketAddress.lastIndexOf(':');
    address =
        socketAddress.matches("[^/]+:[0-9]{1,5}")
            ? InetSocketAddress.createUnresolved(
                socketAddress.substring(0, colon),
                Integer.parseInt(socketAddress.substring(colon + 1)))
            : UnixDomainSocketAddress.of(socketAddress);
  }

  /** Returns a backend's servers, and whether each is enabled: not in maintenance or draining. */
  Map<String, Boolean> servers(String backend) throws IOException {
    Map<String, Boolean> servers = parseServers(backend, send("show servers state " + backend));
    if (servers.isEmpty()) {
      throw new IOException("HAProxy backend " + backend + " does not exist or has no servers");
    }
    return servers;
  }

  /** Parses the response to {@code show servers state}. */
  static Map<String, Boolean> parseServers(String backend, String response) {
    Map<String, Boolean> servers = new TreeMap<>();
    for (String line : response.lines().toList()) {
      String[] columns = line.split(" ", -1);
      if (columns.length > ADMIN_STATE_COLUMN && columns[1].equals(backend)) {
        int state = Integer.parseInt(columns[ADMIN_STATE_COLUMN]);
        servers.put(columns[SERVER_NAME_COLUMN], (state & ~CONFIGURED_AS_DISABLED) == 0);
      }
    }
    return servers;
  }

  /** Sends the commands in order, and returns HAProxy's error messages, if any. */
  List<String> execute(List<String> commands) throws IOException {
    List<String> errors = new ArrayList<>();
    for (int i = 0; i < commands.size(); i += COMMANDS_PER_REQUEST) {
      List<String> batch = commands.subList(i, Math.min(commands.size(), i + COMMANDS_PER_REQUEST));
      send(String.join("; ", batch))
          .lines()
          .filter(HaproxySocket::isError)
          .forEach(line -> errors.add("HAProxy rejected a command: " + line));
    }
    return errors;
  }

  /**
   * Returns whether a response line is an error. The lines that confirm an unchanged or a changed
   * address are not.
   */
  private static boolean isError(String line) {
    return !line.isBlank()
        && !line.startsWith("no need to change")
        && !line.startsWith("nothing changed")
        && !line.contains(" changed from ");
  }

  /**
   * Sends one line and reads the response until the connection closes. A timer closes the
   * connection after the timeout, so the call cannot block forever.
   */
  String send(String line) throws IOException {
    try (SocketChannel channel =
        address instanceof UnixDomainSocketAddress
            ? SocketChannel.open(StandardProtocolFamily.UNIX)
            : SocketChannel.open()) {
      var _ =
          CompletableFuture.runAsync(
              () -> closeChannel(channel),
              CompletableFuture.delayedExecutor(TIMEOUT_SECONDS, TimeUnit.SECONDS));
      if (!channel.connect(resolve())) {
        throw new IOException("cannot connect to " + address);
      }
      ByteBuffer request = ByteBuffer.wrap((line + "\n").getBytes(StandardCharsets.US_ASCII));
      while (request.hasRemaining()) {
        int written = channel.write(request);
        assert written >= 0;
      }
      // The master CLI keeps the connection open until the client has finished sending.
      channel.shutdownOutput();
      return readResponse(channel);
    } catch (ClosedChannelException e) {
      throw new IOException(name + " did not respond within " + TIMEOUT_SECONDS + " s", e);
    } catch (UnresolvedAddressException e) {
      throw new IOException("cannot resolve the host of " + name, e);
    } catch (IOException e) {
      throw new IOException(name + ": " + e.getMessage(), e);
    }
  }

  private SocketAddress resolve() {
    return address instanceof InetSocketAddress host
        ? new InetSocketAddress(host.getHostString(), host.getPort())
        : address;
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
