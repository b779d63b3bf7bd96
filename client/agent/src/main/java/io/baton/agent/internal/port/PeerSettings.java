package io.baton.agent.internal.port;

import io.baton.agent.InvalidSettingException;
import io.baton.tls.HostPort;
import java.net.InetAddress;
import java.net.UnknownHostException;

/**
 * The settings of the port on which an agent serves other members.
 *
 * @param bind the host:port to listen on
 * @param address the host:port that other members connect to
 * @param insecure whether the port may be reachable from other machines without TLS
 */
public record PeerSettings(String bind, String address, boolean insecure) {
  public PeerSettings {
    HostPort.parse(bind);
    HostPort.parse(address);
  }

  /** Throws {@link InvalidSettingException} unless the port may be opened without a certificate. */
  void requirePlaintextAllowed() {
    if (!insecure && !isLoopback(HostPort.parse(bind).host())) {
      throw new InvalidSettingException(
          "peers",
          bind
              + " is reachable from other machines without TLS; configure a certificate, or set"
              + " insecurePeers(true) to allow this");
    }
  }

  private static boolean isLoopback(String host) {
    try {
      return InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException e) {
      throw new InvalidSettingException(
          "peers", "the host " + host + " cannot be resolved; use an address of this machine");
    }
  }
}
