package io.baton.run.postgres.io;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;

/**
 * Checks that the postmaster still takes connections, which an established session does not show.
 * It sends nothing, so it needs no free connection, and the server logs no error.
 */
public final class PostmasterPing {
  private static final long TIMEOUT_SECONDS = 3;

  private PostmasterPing() {}

  /** Throws if the server neither closes nor refuses a new connection in time. */
  public static void requireResponse(String host, String port)
      throws IOException, InterruptedException {
    if (isIgnored(host, port)) {
      throw new IOException("PostgreSQL does not respond to new connections");
    }
  }

  private static boolean isIgnored(String host, String port) throws InterruptedException {
    SocketAddress address =
        host.startsWith("/")
            ? UnixDomainSocketAddress.of(host + "/.s.PGSQL." + port)
            : new InetSocketAddress(host, Integer.parseInt(port));
    Deadline start = Deadline.now();
    Deadline deadline = Deadline.inSeconds(TIMEOUT_SECONDS);
    try (SocketChannel channel = SocketChannel.open(address)) {
      channel.shutdownOutput().configureBlocking(false);
      while (channel.read(ByteBuffer.allocate(1)) == 0) {
        if (deadline.hasPassed()) {
          return true;
        }
        start.pause();
      }
      return false;
    } catch (IOException | UnresolvedAddressException refused) {
      return false;
    }
  }
}
