package io.baton.cli.bundle;

import io.baton.tls.CoordinatorAddresses;
import io.baton.tls.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A coordinator's id and its advertised addresses. */
public record CoordinatorHost(String id, HostPort api, HostPort http, HostPort raft) {
  private static final int MAX_API_PORT = 65_533;

  /** A certificate's name has at most 64 characters, including the prefix. */
  private static final int MAX_ID_LENGTH = 64 - Bundle.COORDINATOR_PREFIX.length();

  /**
   * Parses arguments of the form {@code [ID=]HOST[:PORT]}. The default id is the first label of a
   * host name, or the whole name if two hosts share that label, or n1, n2 and so on for an address.
   *
   * @throws IllegalArgumentException if an argument is invalid
   */
  public static List<CoordinatorHost> parse(List<String> arguments) {
    List<HostPort> addresses = arguments.stream().map(CoordinatorHost::apiAddress).toList();
    List<CoordinatorHost> hosts = new ArrayList<>();
    for (int i = 0; i < arguments.size(); i++) {
      int equals = arguments.get(i).indexOf('=');
      String id = equals >= 0 ? arguments.get(i).substring(0, equals) : defaultId(addresses, i);
      Bundle.requireName("id", id);
      if (id.length() > MAX_ID_LENGTH) {
        throw new IllegalArgumentException(
            "the id '" + id + "' is too long for a certificate; give a shorter one as ID=HOST");
      }
      HostPort api = addresses.get(i);
      hosts.add(
          new CoordinatorHost(
              id,
              api,
              new HostPort(api.host(), api.port() + 1),
              new HostPort(api.host(), api.port() + 2)));
    }
    return hosts;
  }

  private static HostPort apiAddress(String argument) {
    String text = argument.substring(argument.indexOf('=') + 1).toLowerCase(Locale.ROOT);
    boolean isBareIpv6 = text.matches("[0-9a-f]*:[0-9a-f]*:[0-9a-f:.]*");
    List<String> parsed = CoordinatorAddresses.parse(List.of(isBareIpv6 ? "[" + text + "]" : text));
    if (parsed.size() > 1) {
      throw new IllegalArgumentException("'" + text + "' is a list; separate hosts with spaces");
    }
    HostPort address = HostPort.parse(parsed.get(0));
    if (List.of("0.0.0.0", "::").contains(address.host()) || address.port() > MAX_API_PORT) {
      throw new IllegalArgumentException(
          "'%s' must be a host that others can connect to, with a port of at most %d"
              .formatted(text, MAX_API_PORT));
    }
    return address;
  }

  private static String defaultId(List<HostPort> all, int index) {
    String host = all.get(index).host();
    if (isAddress(host) || all.stream().filter(other -> other.host().equals(host)).count() > 1) {
      return "n" + (index + 1);
    }
    String label = firstLabel(host);
    return all.stream().filter(other -> firstLabel(other.host()).equals(label)).count() > 1
        ? host
        : label;
  }

  /** Returns the part of a host name before the first dot. */
  public static String firstLabel(String host) {
    return host.replaceFirst("\\..*", "");
  }

  /** Returns whether the host is an IP address, as opposed to a name. */
  public static boolean isAddress(String host) {
    return host.contains(":") || host.matches("[0-9.]+");
  }

  List<HostPort> addresses() {
    return List.of(api, http, raft);
  }
}
