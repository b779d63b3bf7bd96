package io.baton.tls;

import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A host and a port.
 *
 * <p>Guava's {@code HostAndPort} is not used, because it reads {@code ::1:7000} as a host without a
 * port.
 *
 * @param host a host name or an IP address; an IPv6 address has no brackets
 * @param port the port, from 1 to 65535
 */
public record HostPort(String host, int port) {
  private static final Set<String> LOOPBACK_NAMES = Set.of("localhost", "::1");

  /**
   * Splits {@code host:port} at the last colon, and removes the brackets around an IPv6 address.
   * The host is neither validated nor resolved.
   *
   * @throws IllegalArgumentException if the host is missing, or the port is not from 1 to 65535
   */
  public static HostPort parse(String text) {
    rejectUserInfo(text);
    int colon = text.lastIndexOf(':');
    int port;
    try {
      port = Integer.parseInt(text.substring(colon + 1));
    } catch (NumberFormatException e) {
      port = 0;
    }
    if (colon <= 0 || port < 1 || port > 65_535) {
      throw new IllegalArgumentException("'" + text + "' is not host:port");
    }
    String host = text.substring(0, colon);
    boolean bracketed = host.startsWith("[") && host.endsWith("]");
    return new HostPort(bracketed ? host.substring(1, host.length() - 1) : host, port);
  }

  /**
   * Throws an {@link IllegalArgumentException} if an address has credentials, without showing them.
   */
  public static void rejectUserInfo(String address) {
    int at = address.lastIndexOf('@');
    if (at >= 0) {
      throw new IllegalArgumentException(
          "'***" + address.substring(at) + "' must not contain a user name or password");
    }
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

  // Linking the generated equals and hashCode would take 4% of a CLI command's CPU time.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof HostPort that && port == that.port && Objects.equals(host, that.host);
  }

  @Override
  public int hashCode() {
    return 31 * Objects.hashCode(host) + port;
  }

  /** Returns {@code host:port} in the form that clients accept. */
  @Override
  public String toString() {
    return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
  }
}
