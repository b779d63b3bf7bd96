package io.baton.agent;

import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;

/**
 * An active member of a group, as reported by the cluster. Immutable.
 *
 * @param slot the slot that the member holds; 0 in an active-passive group
 * @param epoch the epoch of the member's lease
 * @param member the member's id
 * @param address the address that the member advertises; may be empty
 * @param metadata the metadata that the member advertises
 * @param started whether the member's {@code onActive} has returned
 */
public record ActiveMember(
    int slot,
    long epoch,
    String member,
    String address,
    Map<String, String> metadata,
    boolean started) {
  private static final int LAST_PORT = 65_535;

  public ActiveMember {
    metadata = Map.copyOf(metadata);
  }

  /**
   * Parses the advertised address as {@code host:port}, without a DNS lookup. Brackets around an
   * IPv6 address are removed.
   *
   * @return the unresolved address, or empty if the member advertises no address or one in another
   *     format
   */
  public Optional<InetSocketAddress> socketAddress() {
    int colon = address.lastIndexOf(':');
    String port = address.substring(colon + 1);
    return colon > 0 && port.matches("[0-9]{1,5}") && Integer.parseInt(port) <= LAST_PORT
        ? Optional.of(
            InetSocketAddress.createUnresolved(
                address.substring(0, colon).replaceAll("^\\[|\\]$", ""), Integer.parseInt(port)))
        : Optional.empty();
  }
}
