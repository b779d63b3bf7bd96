package io.baton.tls;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses the API addresses of coordinators for agents, watches and the CLI. A string may hold one
 * address or several, separated by commas or whitespace. An address has the form {@code host},
 * {@code host:port} or {@code http://host:port/}, with IPv6 addresses in brackets.
 */
public final class CoordinatorAddresses {
  /** The default port of a coordinator's API. */
  private static final int DEFAULT_PORT = 7000;

  /**
   * The syntax of one address. An IPv6 address without brackets is accepted only if a port follows.
   */
  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?:http://)?"
              + "(?:(?:(?<name>[A-Za-z0-9._-]+)"
              + "|\\[(?<quoted>[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*(?:%[A-Za-z0-9._]+)?)])"
              + "(?::(?<port>[0-9]{1,5}))?"
              + "|(?<bare>[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*):(?<itsPort>[0-9]{1,5}))"
              + "/?");

  private CoordinatorAddresses() {}

  /**
   * Returns all addresses as host:port, without duplicates.
   *
   * @throws IllegalArgumentException if there is no address or one is invalid; the message
   *     identifies it
   */
  public static List<String> parse(Collection<? extends @Nullable String> texts) {
    Set<String> addresses = new LinkedHashSet<>();
    for (String text : texts) {
      addresses.addAll(parse(text));
    }
    if (addresses.isEmpty()) {
      throw new IllegalArgumentException("no address given: write HOST:PORT, for example n1:7000");
    }
    return List.copyOf(addresses);
  }

  /**
   * Parses the endpoints of a builder like {@link #parse(Collection)}, and prefixes error messages
   * with {@code endpoints:}.
   */
  public static List<String> ofBuilder(Collection<? extends @Nullable String> texts) {
    try {
      return parse(texts);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("endpoints: " + e.getMessage(), e);
    }
  }

  private static List<String> parse(@Nullable String text) {
    if (text == null) {
      throw new IllegalArgumentException(
          "an address is null: check that the variable or property it comes from is set");
    }
    HostPort.rejectUserInfo(text);
    List<String> addresses = new ArrayList<>();
    for (String part : text.split("[,\\s]+", -1)) {
      if (!part.isEmpty()) {
        addresses.add(parseOne(part));
      }
    }
    if (addresses.isEmpty()) {
      throw new IllegalArgumentException(
          "'" + text + "' contains no address: write HOST:PORT, for example n1:7000");
    }
    return addresses;
  }

  /**
   * Throws an {@link IllegalArgumentException} if the host name has an underscore, as some
   * container names of Docker Compose do. gRPC cannot resolve such a name.
   */
  public static void rejectUnderscore(String address) {
    if (address.contains("_") && address.matches("(http://)?[A-Za-z0-9._-]+(:[0-9]+)?/?")) {
      throw new IllegalArgumentException(
          "'"
              + address
              + "' has an underscore, which gRPC does not allow in a host name: use the service name, a network alias or the IP address");
    }
  }

  private static String parseOne(String text) {
    rejectUnderscore(text);
    Matcher parts = ADDRESS.matcher(text);
    if (!parts.matches()) {
      throw invalidAddress(text);
    }
    boolean bare = parts.group("bare") != null;
    String v6 = bare ? parts.group("bare") : parts.group("quoted");
    String digits = parts.group(bare ? "itsPort" : "port");
    int port = digits == null ? DEFAULT_PORT : Integer.parseInt(digits);
    String address = (v6 == null ? parts.group("name") : "[" + v6 + "]") + ":" + port;
    if (port < 1 || port > 65_535 || !isAcceptedByGrpc(address)) {
      throw invalidAddress(text);
    }
    return address;
  }

  /**
   * Returns whether gRPC accepts the address. gRPC requires a URI with a valid host, which excludes
   * underscores, {@code a..b} and {@code [:::]}, for example.
   */
  private static boolean isAcceptedByGrpc(String address) {
    try {
      return new URI("//" + address).getHost() != null;
    } catch (URISyntaxException e) {
      return false;
    }
  }

  private static IllegalArgumentException invalidAddress(String text) {
    String reason =
        text.startsWith("https://")
            ? "' must not start with https:// (TLS is enabled by the credentials): write HOST:PORT"
            : "' is not a valid address: write HOST:PORT, for example n1:7000";
    return new IllegalArgumentException("'" + text + reason);
  }
}
