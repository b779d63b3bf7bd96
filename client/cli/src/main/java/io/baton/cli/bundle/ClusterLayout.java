package io.baton.cli.bundle;

import io.baton.tls.HostPort;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A cluster's name and coordinators, from which each coordinator's configuration follows.
 *
 * @param hasAdmin whether the configuration names the first admin, without which a coordinator of
 *     0.6.0 would bootstrap a cluster without access control
 */
public record ClusterLayout(String cluster, List<CoordinatorHost> coordinators, boolean hasAdmin) {
  /** The account, and the directory, of the first administrator. */
  public static final String ADMIN = "admin";

  /** Throws an {@link IllegalArgumentException} if the coordinators could not form a cluster. */
  public ClusterLayout {
    coordinators = List.copyOf(coordinators);
    Bundle.requireName("cluster name", cluster);
    Set<String> ids = new HashSet<>();
    Set<HostPort> addresses = new HashSet<>();
    for (CoordinatorHost each : coordinators) {
      if (!ids.add(each.id())) {
        throw new IllegalArgumentException(
            "two coordinators have the id " + each.id() + "; give another one as ID=HOST");
      }
      for (HostPort address : each.addresses()) {
        if (!addresses.add(address)) {
          throw new IllegalArgumentException("two coordinators have the address " + address);
        }
      }
    }
    if (coordinators.stream().map(each -> each.api().isLoopback()).distinct().count() > 1) {
      throw new IllegalArgumentException(
          "the other coordinators cannot reach a loopback address; give each machine's own name");
    }
  }

  /** Returns the API addresses, as {@code BATON_ENDPOINTS} lists them. */
  public String endpoints() {
    return coordinators.stream()
        .map(each -> each.api().toString())
        .collect(Collectors.joining(","));
  }

  /** Returns the same cluster with other coordinators. */
  public ClusterLayout with(List<CoordinatorHost> others) {
    return new ClusterLayout(cluster, others, hasAdmin);
  }

  /** Returns the coordinator whose certificate has that name. */
  Optional<CoordinatorHost> named(String account) {
    return coordinators.stream()
        .filter(each -> account.equals(Bundle.COORDINATOR_PREFIX + each.id()))
        .findFirst();
  }

  String configuration(CoordinatorHost own) {
    String text =
        """
        # You can edit this file, and restart the coordinator. A renewal does not change it.
        cluster: "%s"
        node:
          id: "%s"
          data-dir: /var/lib/baton
        tls:
          ca: /etc/baton/tls/ca.crt
          cert: /etc/baton/tls/tls.crt
          key: /etc/baton/tls/tls.key
        backup:
          dir: /var/backups/baton
        # After the first start, the replicated membership applies.
        """
            .formatted(cluster, own.id());
    return text + list() + bootstrap();
  }

  /** Returns the keys that all configurations share. */
  String text() {
    return "cluster: \"" + cluster + "\"\n" + list() + bootstrap();
  }

  String list() {
    return "coordinators:\n"
        + coordinators.stream().map(ClusterLayout::entry).collect(Collectors.joining());
  }

  private String bootstrap() {
    return hasAdmin
        ? "# Only a new cluster reads this setting.\nbootstrap:\n  admin: " + ADMIN + "\n"
        : "";
  }

  private static String entry(CoordinatorHost host) {
    return "  - id: \"%s\"\n    api: %s\n    http: %s\n    raft: %s\n"
        .formatted(host.id(), listener(host.api()), listener(host.http()), listener(host.raft()));
  }

  /** A machine's own name often resolves to a loopback address there, as Debian's does. */
  private static String listener(HostPort address) {
    return CoordinatorHost.isAddress(address.host()) || address.isLoopback()
        ? "\"" + address + "\""
        : "{bind: \"0.0.0.0:%s\", advertise: \"%s\"}".formatted(address.port(), address);
  }
}
