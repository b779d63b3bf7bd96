package io.baton.agent.internal.port;

import io.baton.agent.InvalidSettingException;
import io.baton.agent.internal.transport.CoordinatorEndpoint;
import java.net.InetAddress;
import java.net.UnknownHostException;

/**
 * Where an agent answers other members.
 *
 * @param bind host:port to listen on
 * @param address what others connect to, host:port
 * @param insecure whether that may be reached from other machines, though nothing is encrypted
 */
public record PeerSettings(String bind, String address, boolean insecure) {
  public PeerSettings {
    CoordinatorEndpoint.parse(bind);
    CoordinatorEndpoint.parse(address);
  }

  /** Throws unless it may listen without a certificate. */
  void requirePlaintextAllowed() {
    if (!insecure && !isLoopback(CoordinatorEndpoint.parse(bind).host())) {
      throw new InvalidSettingException(
          "peers",
          bind
              + " can be reached from other machines, and nothing is encrypted: say"
              + " insecurePeers(true) if that is what you want");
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
