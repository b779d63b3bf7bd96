package io.baton.operator.internal;

import io.baton.operator.ExitCode;
import io.baton.tls.CoordinatorAddresses;
import java.util.List;

/**
 * Where a coordinator's API listens.
 *
 * @param host a name or an address; an IPv6 address without its brackets
 * @param port 1 to 65535
 */
public record Endpoint(String host, int port) {
  /**
   * Reads what {@code -e} and BATON_ENDPOINTS hold, as an agent would.
   *
   * @throws CommandFailure where one of them is not an address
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
   * Reads one address.
   *
   * @throws CommandFailure where it is not one
   */
  public static Endpoint parse(String text) {
    List<Endpoint> all = parseList(text);
    if (all.size() != 1) {
      throw new CommandFailure(ExitCode.USAGE, "'" + text + "' is more than one address");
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
