package io.baton.cli.install;

import io.baton.cli.bundle.CoordinatorHost;
import io.baton.operator.internal.CommandFailure;
import io.baton.tls.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;

/** Answers questions about this machine's names, addresses and ports. */
final class LocalHost {
  private static final int CONNECT_TIMEOUT_MILLIS = 1_000;

  private LocalHost() {}

  /** Returns whether a host resolves to this machine or, as behind NAT, has its host name. */
  static boolean is(String host, String hostName) throws IOException {
    boolean sameName =
        host.equalsIgnoreCase(hostName)
            || CoordinatorHost.firstLabel(host).equalsIgnoreCase(hostName);
    if (sameName && !CoordinatorHost.isAddress(host)) {
      return true;
    }
    try {
      for (InetAddress address : InetAddress.getAllByName(host)) {
        if (address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null) {
          return true;
        }
      }
      return false;
    } catch (UnknownHostException e) {
      return false;
    }
  }

  /** Fails if a server could not listen on the address. */
  static void requireFree(HostPort address) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(address.resolve());
    } catch (IOException e) {
      throw CommandFailure.precondition(
          "the coordinator cannot listen on %s: %s; nothing was installed"
              .formatted(address, e.getMessage()));
    }
  }

  /** Returns whether a server could listen on the port at all addresses. */
  static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(port));
      return true;
    } catch (IOException inUse) {
      return false;
    }
  }

  /** Returns whether a server listens on the address, which may be a wildcard. */
  static boolean isListening(HostPort address) {
    try (Socket socket = new Socket()) {
      InetSocketAddress bound = address.resolve();
      socket.connect(
          bound.getAddress().isAnyLocalAddress()
              ? new InetSocketAddress(InetAddress.getLoopbackAddress(), address.port())
              : bound,
          CONNECT_TIMEOUT_MILLIS);
      return true;
    } catch (IOException notYet) {
      return false;
    }
  }
}
