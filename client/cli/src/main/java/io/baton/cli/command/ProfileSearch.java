package io.baton.cli.command;

import io.baton.cli.bundle.CoordinatorHost;
import io.baton.cli.bundle.LayoutText;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.Endpoint;
import io.baton.tls.CredentialDirectory;
import io.baton.tls.Credentials;
import io.baton.tls.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds what an operator's command line and environment leave open: the cluster, its credentials,
 * or both. It looks at the user's default profile, then at an installed coordinator, and then at
 * the installed services. It fails where it would have to guess, and never offers credentials to an
 * address that they were not stored with.
 *
 * @param etc the directory {@code /etc/baton}
 * @param fallback the address that applies if nothing is found, where a development server listens
 * @param groups the groups that the command names
 */
record ProfileSearch(
    Map<String, String> environment, Path etc, HostPort fallback, List<String> groups) {
  private static final int PROBE_MILLIS = 1_000;

  /**
   * Returns the profile, or empty if the given values and the defaults apply.
   *
   * @param given the endpoints that the user has specified, if any
   */
  Optional<ClusterProfile> find(List<HostPort> given) {
    String credentials = environment.get(Credentials.VARIABLE);
    if (credentials != null) {
      // A coordinator's directory lists no endpoints, and its certificate is not for 127.0.0.1.
      return given.isEmpty() && Path.of(credentials).equals(etc.resolve("tls"))
          ? coordinator()
          : Optional.empty();
    }
    if (!given.isEmpty()) {
      List<ClusterProfile> services = services();
      return Stream.of(ofUser().stream(), coordinator().stream(), only(services).stream())
          .flatMap(profiles -> profiles)
          .filter(profile -> profile.endpoints().containsAll(given))
          .findFirst();
    }
    Optional<ClusterProfile> found = defaultProfile().or(this::coordinator).or(this::service);
    found.ifPresent(this::requireNoOtherLocalCluster);
    return found;
  }

  private Optional<Path> userDirectory() {
    return variable("XDG_CONFIG_HOME")
        .or(() -> variable("HOME").map(home -> home.resolve(".config")))
        .map(config -> config.resolve("baton/default"))
        .filter(directory -> Files.exists(directory, LinkOption.NOFOLLOW_LINKS));
  }

  private Optional<Path> variable(String name) {
    return Optional.ofNullable(environment.get(name)).map(Path::of).filter(Path::isAbsolute);
  }

  private Optional<ClusterProfile> ofUser() {
    return userDirectory().flatMap(directory -> in(directory, ""));
  }

  /** A broken profile is an error, because the next place can name another cluster. */
  private Optional<ClusterProfile> defaultProfile() {
    return userDirectory()
        .map(directory ->
            in(directory, "")
                .orElseThrow(() ->
                    CommandFailure.usage(
                        "the default profile names no cluster: cannot read addresses from "
                            + directory.resolve(CredentialDirectory.ENDPOINTS))));
  }

  private static Optional<ClusterProfile> in(Path directory, String notice) {
    boolean isSecure =
        Stream.of(CredentialDirectory.CA, CredentialDirectory.KEY, CredentialDirectory.TOKEN)
            .anyMatch(name -> Files.exists(directory.resolve(name), LinkOption.NOFOLLOW_LINKS));
    String name = directory.toString();
    try {
      return CredentialDirectory.endpoints(directory)
          .map(text ->
              new ClusterProfile(name, Endpoint.parseList(text), isSecure ? name : "", notice));
    } catch (IOException | CommandFailure unusable) {
      return Optional.empty();
    }
  }

  /** Lists this machine's coordinator first, which therefore serves {@code --local}. */
  private Optional<ClusterProfile> coordinator() {
    Path tls = etc.resolve("tls");
    Path file = etc.resolve("baton.yaml");
    if (!Files.isReadable(tls.resolve(CredentialDirectory.KEY))) {
      return Optional.empty();
    }
    try {
      LayoutText text = LayoutText.read(file);
      String own = text.nodeId();
      List<HostPort> endpoints =
          text.parse().coordinators().stream()
              .sorted(Comparator.comparing(each -> !each.id().equals(own)))
              .map(CoordinatorHost::api)
              .toList();
      return Optional.of(new ClusterProfile(file.toString(), endpoints, tls.toString(), ""));
    } catch (IOException notFromABundle) {
      return Optional.empty();
    }
  }

  /** Returns the installed services whose secret this user can read, preferring a named one. */
  private List<ClusterProfile> services() {
    List<Path> all;
    try (Stream<Path> directories = Files.list(etc.resolve("credentials"))) {
      all =
          directories
              .filter(directory ->
                  Stream.of(CredentialDirectory.KEY, CredentialDirectory.TOKEN)
                      .anyMatch(name -> Files.isReadable(directory.resolve(name))))
              .sorted()
              .toList();
    } catch (IOException noService) {
      return List.of();
    }
    List<Path> named = all.stream().filter(each -> groups.contains(nameOf(each))).toList();
    return (named.isEmpty() ? all : named)
        .stream()
            .flatMap(each -> in(each, "using the service's credentials in " + each).stream())
            .toList();
  }

  private static String nameOf(Path directory) {
    return String.valueOf(directory.getFileName());
  }

  private static Optional<ClusterProfile> only(List<ClusterProfile> profiles) {
    return profiles.size() == 1 ? Optional.of(profiles.getFirst()) : Optional.empty();
  }

  /** The services can belong to different clusters, and each account reaches only its group. */
  private Optional<ClusterProfile> service() {
    List<ClusterProfile> services = services();
    if (services.size() > 1) {
      throw CommandFailure.usage(
          "this machine has several services; name a group, or set %s to one of: %s"
              .formatted(
                  Credentials.VARIABLE,
                  String.join(", ", services.stream().map(ClusterProfile::source).toList())));
    }
    return only(services);
  }

  private void requireNoOtherLocalCluster(ClusterProfile profile) {
    if (isListening(fallback) && profile.endpoints().stream().noneMatch(this::servesFallback)) {
      throw CommandFailure.usage(
          "%1$s names the cluster at %2$s, but another may be running at %3$s; choose one with -e %2$s or -e %3$s"
              .formatted(profile.source(), profile.endpoints().getFirst(), fallback));
    }
  }

  /** A coordinator that is installed under a host name listens on all of its addresses. */
  private boolean servesFallback(HostPort endpoint) {
    if (endpoint.port() != fallback.port()
        || (CoordinatorHost.isAddress(endpoint.host()) && !endpoint.isLoopback())) {
      return false;
    }
    try {
      InetAddress address = endpoint.resolve().getAddress();
      return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
    } catch (IOException unknown) {
      return false;
    }
  }

  private static boolean isListening(HostPort address) {
    try (Socket socket = new Socket()) {
      socket.connect(address.resolve(), PROBE_MILLIS);
      return true;
    } catch (IOException refused) {
      return false;
    }
  }
}
