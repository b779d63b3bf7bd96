package io.baton.cli.cluster;

import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.Endpoint;
import io.baton.tls.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;

/** Opens plain TCP connections to check whether a port is reachable. */
final class PortProbe {
  private PortProbe() {}

  /** Connects to the endpoint. The timeout applies to the connection attempt and to each read. */
  static Socket connect(HostPort endpoint, Duration timeout) throws IOException {
    int millis = (int) Math.min(Integer.MAX_VALUE, Math.max(1, timeout.toMillis()));
    Socket socket = new Socket(Proxy.NO_PROXY);
    try {
      socket.setSoTimeout(millis);
      socket.connect(new InetSocketAddress(endpoint.host(), endpoint.port()), millis);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /**
   * Returns the reason why a connection to the address failed, or an empty string if it succeeded.
   */
  static String failure(String address, Duration timeout) {
    try {
      connect(Endpoint.parse(address), timeout).close();
      return "";
    } catch (UnknownHostException e) {
      return "unknown host";
    } catch (IOException | CommandFailure e) {
      return String.valueOf(e.getMessage());
    }
  }
}
