package io.baton.agent.internal.transport;

/** A coordinator's API address. */
public record CoordinatorEndpoint(String host, int port) {
  /** Parses {@code host:port}. An IPv6 host must be in brackets. */
  public static CoordinatorEndpoint parse(String address) {
    int colon = address.lastIndexOf(':');
    if (colon <= 0) {
      throw new IllegalArgumentException("endpoint " + address + ": must be host:port");
    }
    String host = address.substring(0, colon);
    if (host.startsWith("[") && host.endsWith("]")) {
      host = host.substring(1, host.length() - 1);
    }
    return new CoordinatorEndpoint(host, port(address, address.substring(colon + 1)));
  }

  private static int port(String address, String text) {
    try {
      int port = Integer.parseInt(text);
      if (port > 0 && port < 65_536) {
        return port;
      }
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "endpoint " + address + ": " + text + " is not a valid port", e);
    }
    throw new IllegalArgumentException(
        "endpoint " + address + ": " + text + " is not a valid port");
  }
}
