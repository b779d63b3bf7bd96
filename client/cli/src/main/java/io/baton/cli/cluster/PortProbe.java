package io.baton.cli.cluster;

import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.Endpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;

/** Plain connections, for ports that are only to be tried. */
final class PortProbe {
  private PortProbe() {}

  /** The patience holds for connecting, and for each read. */
  static Socket connect(Endpoint endpoint, Duration patience) throws IOException {
    int millis = (int) Math.min(Integer.MAX_VALUE, Math.max(1, patience.toMillis()));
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

  /** Why that address takes no connection; empty: it does. */
  static String failure(String address, Duration patience) {
    try {
      connect(Endpoint.parse(address), patience).close();
      return "";
    } catch (UnknownHostException e) {
      return "its name is not known";
    } catch (IOException | CommandFailure e) {
      return String.valueOf(e.getMessage());
    }
  }
}
