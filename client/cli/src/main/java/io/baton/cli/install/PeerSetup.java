package io.baton.cli.install;

import io.baton.agent.internal.port.OutagePeerPort;
import io.baton.agent.internal.port.PeerHosts;
import io.baton.operator.internal.CommandFailure;
import io.baton.tls.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds the peer port and the state directory of a bundle with {@code --survive-outages} to a
 * service's setup. Whatever the administrator or an earlier installation has chosen stays.
 *
 * <p>A command gets options, because its program would inherit variables. An embedded agent gets
 * the variables of the Spring properties.
 */
final class PeerSetup {
  private static final String OPTION = "--survive-outages";
  private static final String VARIABLE = "BATON_SURVIVE_OUTAGES";
  private static final String BIND = "BATON_PEERS_BIND";
  private static final String ADDRESS = "BATON_PEERS_ADDRESS";
  private static final String DIRECTORY = "BATON_STATE_DIRECTORY";
  private static final int PORTS_TO_TRY = 100;

  private final InstallTarget target;
  private final StagedBundle staged;
  private final String machineName;
  private final List<String> fileOptions;
  private final String group;

  /** Not below /var/lib/baton, which is a coordinator's data directory. */
  private final String directory;

  PeerSetup(
      InstallTarget target, StagedBundle staged, String machineName, List<String> fileOptions) {
    this.fileOptions = fileOptions;
    this.target = target;
    this.staged = staged;
    this.machineName = machineName;
    group = staged.bundle().name();
    directory = "/var/lib/baton-members/" + group;
  }

  /** Returns whether the service already runs with the option. */
  static boolean isIn(ServiceSetup setup) {
    return setup.hasWorkload()
        ? setup.options().contains(OPTION)
        : !setup.value(VARIABLE).isEmpty();
  }

  /**
   * Returns the setup with the option.
   *
   * @param installed the service's current setup, whose port it keeps
   */
  ServiceSetup addTo(ServiceSetup setup, ServiceSetup installed) throws IOException {
    if (setup.hasUnits() || option(setup, "--ip").isPresent()) {
      throw CommandFailure.precondition(
          "the bundle has --survive-outages, but the peers' promises are too short to keep a --unit"
              + " or a floating IP; run the program as a command, or use a group without the option");
    }
    return setup.hasWorkload() ? addOptions(setup, installed) : addVariables(setup);
  }

  private ServiceSetup addOptions(ServiceSetup setup, ServiceSetup installed) throws IOException {
    List<String> added = new ArrayList<>();
    if (!isIn(setup)) {
      added.add(OPTION);
    }
    Optional<String> bind = option(setup, "--peers");
    Optional<String> advertised = option(setup, "--peers-advertise");
    if (bind.isEmpty() && advertised.isEmpty()) {
      Optional<String> earlier = option(installed, "--peers-advertise");
      added.add("--peers-advertise=" + (earlier.isPresent() ? earlier.get() : newAddress()));
    }
    if (option(setup, "--state-directory").isEmpty()) {
      added.add("--state-directory=" + directory);
    }
    // Without OPTIONS, the unit's default applies, which must not be lost.
    String options =
        setup.environment().get(ServiceSetup.OPTIONS).orElse(ServiceSetup.DEFAULT_HTTP);
    return added.isEmpty()
        ? setup
        : setup.with(ServiceSetup.OPTIONS, (options + " " + String.join(" ", added)).strip());
  }

  private ServiceSetup addVariables(ServiceSetup setup) throws IOException {
    ServiceSetup next = isIn(setup) ? setup : setup.with(VARIABLE, "true");
    if (setup.value(BIND).isEmpty() && setup.value(ADDRESS).isEmpty()) {
      next = next.with(ADDRESS, newAddress());
    }
    return setup.value(DIRECTORY).isEmpty() ? next.with(DIRECTORY, directory) : next;
  }

  /** Creates the state directory if the setup uses it, and gives it to the service's user. */
  void createDirectory(ServiceSetup setup, UserPrincipal owner) throws IOException {
    if (!option(setup, "--state-directory").orElse(setup.value(DIRECTORY)).equals(directory)) {
      return;
    }
    Path path = target.path(directory);
    InstallTarget.createDirectories(path);
    if (!Files.getOwner(path).equals(owner)) {
      // The former user may have left symbolic links, which root must not follow.
      try (Stream<Path> entries = Files.list(path)) {
        for (Path entry : entries.toList()) {
          Files.getFileAttributeView(entry, FileOwnerAttributeView.class, LinkOption.NOFOLLOW_LINKS)
              .setOwner(owner);
        }
      }
      Files.setOwner(path, owner);
    }
    InstallTarget.setMode(path, "rwx------");
  }

  private String newAddress() throws IOException {
    List<String> hosts = staged.certificate().map(PeerHosts::servedBy).orElse(List.of());
    String host =
        PeerHosts.ofThisMachine(hosts, machineName)
            .orElseThrow(() ->
                CommandFailure.precondition(
                    ("cannot tell which of the bundle's hosts %s is this machine, %s; write the"
                            + " bundle again with its name in --host, or add --run-option"
                            + " peers-advertise=HOST:PORT")
                        .formatted(hosts, machineName)));
    return new HostPort(host, freePort()).toString();
  }

  /** Another service may be stopped, so its file counts as well as the ports that are in use. */
  private int freePort() throws IOException {
    List<EnvironmentFile> others = ServiceSetup.otherEnvironments(target, group);
    StringBuilder files = new StringBuilder();
    for (EnvironmentFile other : others) {
      files.append(ServiceSetup.fileOf(target, other));
    }
    for (int offset = 0; offset < PORTS_TO_TRY; offset++) {
      int port = OutagePeerPort.DEFAULT_PORT + offset;
      if (others.stream().noneMatch(other -> uses(other, port))
          && files.indexOf(":" + port) < 0
          && LocalHost.isFree(port)) {
        return port;
      }
    }
    throw CommandFailure.precondition(
        "found no free peer port; choose one with --run-option peers=0.0.0.0:PORT");
  }

  private static boolean uses(EnvironmentFile other, int port) {
    String values =
        Stream.of(ServiceSetup.OPTIONS, BIND, ADDRESS)
            .flatMap(name -> other.get(name).stream())
            .collect(Collectors.joining(" "));
    boolean hasDefaultPort =
        isIn(new ServiceSetup(other, "", false, ""))
            && !values.contains("--peers")
            && other.get(BIND).or(() -> other.get(ADDRESS)).isEmpty();
    return values.matches("(?s).*:" + port + "\\b.*")
        || (hasDefaultPort && port == OutagePeerPort.DEFAULT_PORT);
  }

  /** Returns an option's value, which follows an equals sign or is the next word. */
  private Optional<String> option(ServiceSetup setup, String name) {
    List<String> words = Stream.concat(setup.options().stream(), fileOptions.stream()).toList();
    int index = words.indexOf(name);
    return index >= 0 && index + 1 < words.size()
        ? Optional.of(words.get(index + 1))
        : words.stream()
            .filter(word -> word.startsWith(name + "="))
            .map(word -> word.substring(name.length() + 1))
            .findFirst();
  }
}
