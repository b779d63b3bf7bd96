package io.baton.coordinator.config;

import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A host name or IP address, and a port. Port 0 means any free port. */
public record HostPort(String host, int port) {
  private static final Pattern FORM =
      Pattern.compile("(\\[[0-9a-fA-F:.]+]|[A-Za-z0-9.-]+):([0-9]{1,5})");
  private static final Set<String> LOOPBACK_NAMES = Set.of("localhost", "::1");

  /** Parses {@code host:port} or {@code [v6]:port}. */
  static HostPort parse(String text) {
    Matcher matcher = FORM.matcher(text);
    if (!matcher.matches() || Integer.parseInt(matcher.group(2)) > 65_535) {
      throw new IllegalArgumentException("'" + text + "' is not host:port");
    }
    String host = matcher.group(1);
    boolean bracketed = host.startsWith("[");
    return new HostPort(
        bracketed ? host.substring(1, host.length() - 1) : host,
        Integer.parseInt(matcher.group(2)));
  }

  /**
   * Returns whether the address is reachable only from this machine. Host names other than
   * localhost count as externally reachable, regardless of what they currently resolve to.
   */
  public boolean isLoopback() {
    return LOOPBACK_NAMES.contains(host) || host.matches("127(\\.[0-9]{1,3}){3}");
  }

  /** Resolves the host to a socket address that can be bound. */
  public InetSocketAddress resolve() throws UnknownHostException {
    InetSocketAddress address = new InetSocketAddress(host, port);
    if (address.isUnresolved()) {
      throw new UnknownHostException("cannot resolve host " + host);
    }
    return address;
  }

  /** Returns {@code host:port} in the form that clients accept. */
  @Override
  public String toString() {
    return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
  }
}
