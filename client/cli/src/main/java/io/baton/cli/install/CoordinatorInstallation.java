package io.baton.cli.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.baton.cli.bundle.Bundle;
import io.baton.cli.bundle.ClusterLayout;
import io.baton.cli.bundle.LayoutText;
import io.baton.operator.internal.CommandFailure;
import io.baton.run.unit.SystemdService;
import io.baton.tls.AtomicFile;
import io.baton.tls.CredentialDirectory;
import io.baton.tls.HostPort;
import io.baton.tls.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.UserPrincipal;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Installs a coordinator's bundle. The configuration appears last, and a renewal keeps it. So an
 * interrupted first installation cannot start, and repeating the command completes it.
 *
 * <p>Only the first installation of a new cluster's bundle orders the bootstrap, and only on a
 * machine without data or backups of that cluster.
 */
public final class CoordinatorInstallation {
  private static final String TLS = "/etc/baton/tls";
  private static final List<String> TLS_FILES =
      List.of(CredentialDirectory.CA, CredentialDirectory.CERTIFICATE, CredentialDirectory.KEY);
  private static final long POLL_MILLIS = 200;

  private final SystemdService service = new SystemdService("baton-server.service");
  private final InstallTarget target;
  private final StagedBundle staged;
  private final Bundle bundle;
  private final Path file;
  private final UserPrincipal user;
  private final GroupPrincipal group;

  /**
   * Prepares the installation.
   *
   * @param userName the name or number of both the coordinator's user and its group, or empty for
   *     those of the systemd unit
   */
  public CoordinatorInstallation(InstallTarget target, StagedBundle staged, String userName)
      throws IOException {
    this(
        target,
        staged,
        target.user(userName.isEmpty() ? "baton" : userName),
        target.group(userName.isEmpty() ? "baton" : userName));
    if (target.starts() && !userName.isEmpty() && !userName.equals("baton")) {
      throw new IllegalArgumentException("baton-server runs as baton, so --user needs --no-start");
    }
  }

  CoordinatorInstallation(
      InstallTarget target, StagedBundle staged, UserPrincipal user, GroupPrincipal group) {
    this.target = target;
    this.staged = staged;
    this.bundle = staged.bundle();
    this.file = target.path("/etc/baton/" + Bundle.CONFIGURATION);
    this.user = user;
    this.group = group;
  }

  /**
   * Checks and installs the bundle, and returns a report. Does not wait for the other coordinators.
   *
   * @param hostName this machine's name, or null to install the bundle on any machine
   * @param replace whether an installed configuration gets the bundle's list of coordinators
   */
  public String install(@Nullable String hostName, boolean replace)
      throws IOException, InterruptedException {
    boolean isFirst = !Files.exists(file);
    boolean relists = !isFirst && replace && listsOthers().orElse(true);
    if ((isFirst || relists) && hostName != null && !LocalHost.is(bundle.host(), hostName)) {
      throw CommandFailure.precondition(
          ("this bundle is for the host %s, but this is %s; install this machine's bundle, or add"
                  + " --skip-host-check if that name leads here")
              .formatted(bundle.host(), hostName));
    }
    Path checked = isFirst || relists ? staged.directory().resolve(Bundle.CONFIGURATION) : file;
    String relisted = relists ? LayoutText.read(file).withCoordinatorsOf(layout()) : "";
    if (relists) {
      Files.writeString(checked, relisted);
    }
    CheckedConfiguration config =
        CheckedConfiguration.of(target.root(), checked, staged.directory());
    requireSameCoordinator(config, isFirst ? "the bundle's configuration" : file.toString());
    staged.requireCanReplace(target.path(TLS));
    // A coordinator that has run and was stopped may have to stay down, as after a restore.
    boolean isEmpty = !Boolean.parseBoolean(config.get("has-data"));
    boolean isNew = isFirst || isEmpty;
    target.requireStartable(service);
    if (target.starts() && isFirst) {
      List.of("api", "http", "raft")
          .forEach(port -> LocalHost.requireFree(HostPort.parse(config.get(port))));
    }

    boolean bootstraps =
        isFirst
            && isEmpty
            && !Boolean.parseBoolean(config.get("has-backups"))
            && Instant.now().isBefore(bundle.bootstrapUntil());
    Path order = target.path(config.get("bootstrap-order"));
    if (bootstraps) {
      createPrivateDirectory(Objects.requireNonNull(order.getParent()));
      orderBootstrap(order);
    }
    String report = "The certificates of " + bundle + " " + write(config, isFirst);
    if (isEmpty && !Files.exists(order)) {
      report +=
          " The data directory is empty, so the coordinator will wait until it is added to its"
              + " cluster or restored. For a new cluster, run: baton cluster bootstrap.";
    }
    if (relists) {
      Path copy = file.resolveSibling(Bundle.CONFIGURATION + ".old");
      PrivateFile.write(copy, out -> Files.copy(file, out));
      PrivateFile.write(file, relisted);
      report += " The list of coordinators was replaced; the earlier file is " + copy + ".";
    } else if (listsOthers().orElse(false)) {
      report +=
          " "
              + file
              + " lists other coordinators than the bundle, and a restore would wait for them;"
              + " to update the list, add --replace.";
    }
    if (!target.starts()) {
      return report;
    }
    if (isNew) {
      start(HostPort.parse(config.get("api")));
      return report + " The coordinator is enabled and running.";
    }
    return service.pid() != 0
        ? report + " The coordinator needs no restart."
        : report
            + " The coordinator is not running; to start it: systemctl enable --now "
            + service;
  }

  private ClusterLayout layout() throws IOException {
    return new LayoutText("the bundle", bundle.file(Bundle.CONFIGURATION)).parse();
  }

  /** Compares the installed list with the bundle's. Has no result if, say, it uses variables. */
  private Optional<Boolean> listsOthers() {
    try {
      return Optional.of(
          !Set.copyOf(LayoutText.read(file).parse().coordinators())
              .equals(Set.copyOf(layout().coordinators())));
    } catch (IOException edited) {
      return Optional.empty();
    }
  }

  private void requireSameCoordinator(CheckedConfiguration config, String source) {
    if (!config.get("cluster").equals(bundle.cluster())
        || !config.get("id").equals(bundle.name())) {
      throw CommandFailure.precondition(
          "%s is for coordinator %s of cluster %s, but this bundle is for %s; nothing was installed"
              .formatted(source, config.get("id"), config.get("cluster"), bundle));
    }
    if (!TLS_FILES.stream().allMatch(name -> config.get(name).equals(TLS + "/" + name))) {
      throw CommandFailure.precondition(
          "%s does not use the files %s in %s, so the bundle would have no effect"
              .formatted(source, String.join(", ", TLS_FILES), TLS));
    }
  }

  private String write(CheckedConfiguration config, boolean isFirst) throws IOException {
    Path tls = target.path(TLS);
    InstallTarget.createDirectories(tls);
    String result = staged.install(tls);
    for (String name : TLS_FILES) {
      // A file that only root can read is new. Any other keeps what the administrator has set.
      if (isFirst || InstallTarget.isPrivateToRoot(tls.resolve(name))) {
        InstallTarget.setGroup(tls.resolve(name), group, "rw-r-----");
      }
    }
    if (!config.get("backups").isEmpty()) {
      createPrivateDirectory(target.path(config.get("backups")));
    }
    if (isFirst) {
      AtomicFile.replaceDurably(
          file,
          AtomicFile.createTemporaryFor(file),
          out -> out.write(bundle.file(Bundle.CONFIGURATION).getBytes(UTF_8)),
          next -> InstallTarget.setGroup(next, group, "rw-r-----"));
    }
    return result;
  }

  private void createPrivateDirectory(Path directory) throws IOException {
    if (!Files.exists(directory)) {
      InstallTarget.createDirectories(directory);
      InstallTarget.setGroup(Files.setOwner(directory, user), group, "rwx------");
    }
  }

  /** The coordinator deletes the file as soon as it belongs to a cluster. */
  private static void orderBootstrap(Path order) throws IOException {
    if (!Files.exists(order, LinkOption.NOFOLLOW_LINKS)) {
      Files.createFile(order);
    }
  }

  /** The API port opens before the coordinator waits for its peers. */
  private void start(HostPort api) throws IOException, InterruptedException {
    Instant started = Instant.now();
    long deadline = System.nanoTime() + target.startTimeout().toNanos();
    service.enableAndStart();
    Path process = Path.of("/proc/" + service.pid());
    while (!LocalHost.isListening(api)) {
      if (!Files.exists(process) || System.nanoTime() - deadline > 0) {
        throw new IOException(
            "the bundle is installed, but %s has not started; its log ends with: %s"
                .formatted(service, service.lastLogLines(started)));
      }
      Thread.sleep(POLL_MILLIS);
    }
  }
}
