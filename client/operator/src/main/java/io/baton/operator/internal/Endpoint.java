package io.baton.operator.internal;

import io.baton.operator.ExitCode;
import io.baton.tls.CoordinatorAddresses;
import java.util.List;

/**
 * The address of a coordinator's gRPC API.
 *
 * @param host a host name or an IP address; an IPv6 address has no brackets
 * @param port the port, from 1 to 65535
 */
public record Endpoint(String host, int port) {
  /**
   * Parses the value of {@code -e} or {@code BATON_ENDPOINTS}, by the same rules as the agent.
   *
   * @throws CommandFailure if the list is empty, or an address is invalid
   */
  public static List<Endpoint> parseList(String text) {
    if (text.replace(',', ' ').isBlank()) {
      throw new CommandFailure(
          ExitCode.USAGE, "no endpoint given: use -e HOST:PORT[,HOST:PORT...] or BATON_ENDPOINTS");
    }
    try {
      return CoordinatorAddresses.parse(List.of(text)).stream().map(Endpoint::of).toList();
    } catch (IllegalArgumentException e) {
      throw new CommandFailure(ExitCode.USAGE, String.valueOf(e.getMessage()));
    }
  }

  /**
   * Parses a single address.
   *
   * @throws CommandFailure if the text is not exactly one valid address
   */
  public static Endpoint parse(String text) {
    List<Endpoint> all = parseList(text);
    if (all.size() != 1) {
      throw new CommandFailure(ExitCode.USAGE, "expected a single address, but got '" + text + "'");
    }
    return all.get(0);
  }

  private static Endpoint of(String hostAndPort) {
    int colon = hostAndPort.lastIndexOf(':');
    String host = hostAndPort.substring(0, colon);
    return new Endpoint(
        host.startsWith("[") ? host.substring(1, host.length() - 1) : host,
        Integer.parseInt(hostAndPort.substring(colon + 1)));
  }

  @Override
  public String toString() {
    return host.indexOf(':') >= 0 ? "[" + host + "]:" + port : host + ":" + port;
  }
}
