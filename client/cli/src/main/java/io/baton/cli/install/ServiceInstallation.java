package io.baton.cli.install;

import static io.baton.tls.CredentialDirectory.KEY;
import static io.baton.tls.CredentialDirectory.TOKEN;

import io.baton.agent.internal.identity.HostName;
import io.baton.operator.internal.CommandFailure;
import io.baton.run.unit.SystemdService;
import io.baton.run.unit.UnitInstallation;
import io.baton.tls.CredentialDirectory;
import io.baton.tls.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Installs a service's bundle: its credentials, and what {@code baton-run@GROUP} runs. The
 * directory of the credentials stays root's, so that the service cannot redirect a renewal with a
 * symbolic link.
 */
public final class ServiceInstallation {
  private final InstallTarget target;
  private final StagedBundle staged;
  private final Workload workload;
  private final String group;
  private final String credentials;
  private final SystemdService service;
  private final PeerSetup peers;

  public ServiceInstallation(InstallTarget target, StagedBundle staged, Workload workload) {
    this(target, staged, workload, HostName.ofThisMachine());
  }

  ServiceInstallation(
      InstallTarget target, StagedBundle staged, Workload workload, String machineName) {
    peers = new PeerSetup(target, staged, machineName, workload.fileOptions());
    this.target = target;
    this.staged = staged;
    this.workload = workload;
    group = staged.bundle().name();
    credentials = "/etc/baton/credentials/" + group;
    service = SystemdService.ofGroup(group);
  }

  /**
   * Checks and installs the bundle, and returns a report.
   *
   * @param replace whether an installed service may be changed and restarted
   * @param progress receives what the service is waiting for
   */
  public String install(boolean replace, Consumer<String> progress)
      throws IOException, InterruptedException {
    ServiceSetup before = ServiceSetup.read(target, group);
    ServiceSetup connected = connect(before);
    // A renewal must not depend on the files of other groups.
    boolean isRenewal =
        before.hasWorkload()
            && !replace
            && workload.options().isEmpty()
            && !workload.file().isEmpty()
            && workload.file().equals(before.file());
    boolean isGiven = workload.isGiven() && !isRenewal;
    boolean httpIsFree =
        isGiven && workload.units().isEmpty() && ServiceSetup.isHttpFree(target, group);
    ServiceSetup requested = isRenewal ? connected : connected.running(workload, group, httpIsFree);
    boolean wantsPeers = staged.bundle().surviveOutages();
    boolean gainsPeers = wantsPeers && !PeerSetup.isIn(before);
    // A renewal must neither fail nor restart a service because its bundle has gained the option.
    boolean defersPeers = gainsPeers && before.hasWorkload() && !isGiven && !replace;
    ServiceSetup after = wantsPeers && !defersPeers ? peers.addTo(requested, before) : requested;
    boolean restarts = before.hasWorkload() && !after.runsLike(before);
    if (restarts && !replace && !workload.file().isEmpty()) {
      throw CommandFailure.precondition(
          "%s runs with another service file or other options; add --replace to restart it"
              .formatted(service));
    }
    if (restarts && !replace) {
      throw CommandFailure.precondition(
          ("%s is set up with another command, options, user or credentials directory (see %s);"
                  + " omit them to renew only the credentials, or add --replace to restart it")
              .formatted(service, ServiceSetup.environmentFile(target, group)));
    }
    if (!workload.units().isEmpty() && !target.starts()) {
      throw new IllegalArgumentException("--unit cannot be used with --no-start");
    }
    staged.requireCanReplace(target.path(credentials));
    if (isGiven) {
      workload.requireProgram(target);
    }
    if (isGiven || restarts) {
      target.requireStartable(service);
    }

    Optional<UserPrincipal> secretOwner = ownerOfSecret(target.path(credentials));
    String report = "The credentials in " + credentials + " " + writeCredentials(before, after);
    if (defersPeers) {
      progress.accept(
          "warning: %s does not survive outages yet; add --replace to restart it with a peer port"
              .formatted(service));
    } else if (wantsPeers) {
      peers.createDirectory(after, ownerOfSecret(target.path(credentials)).orElseThrow());
    }
    if (gainsPeers && !after.hasWorkload()) {
      progress.accept(
          "the peer port opens at the service's next start. Spring reads its variables; other Java"
              + " code passes them to AgentBuilder.peers and stateDirectory, and calls surviveOutages");
    }
    if (!workload.units().isEmpty() && !after.runsLike(before)) {
      return report + " " + adoptUnits(before, after, progress);
    }
    if (!after.equals(before)) {
      after.write(target, group);
    }
    if (!after.hasWorkload()) {
      return "%s The variables for an embedded agent or baton-cron@ are in %s."
          .formatted(report, ServiceSetup.environmentFile(target, group));
    }
    if (!isGiven && !restarts) {
      boolean isStopped =
          isRenewal && target.starts() && SystemdService.isSystemdRunning() && service.pid() == 0;
      return isStopped
          ? "%s %s is not running; to start it, add --replace.".formatted(report, service)
          : report;
    }
    if (!target.starts()) {
      return "%s To start the service: systemctl enable --now %s".formatted(report, service);
    }
    start(before.hasWorkload() ? before : connected, restarts, secretOwner);
    return "%s %s is enabled and running%s."
        .formatted(
            report,
            service,
            after.value("OPTIONS").contains("--http") || workload.has("--http")
                ? ""
                : ", without an HTTP port");
  }

  /** Points the setup to the credentials. Endpoints that the administrator has edited stay. */
  private ServiceSetup connect(ServiceSetup setup) throws IOException {
    String listed = setup.value(ServiceSetup.ENDPOINTS);
    boolean isEdited =
        !listed.isEmpty()
            && CredentialDirectory.endpoints(target.path(credentials))
                .filter(installed -> !installed.equals(listed))
                .isPresent();
    return setup
        .with(Credentials.VARIABLE, credentials)
        .with(ServiceSetup.ENDPOINTS, isEdited ? listed : staged.endpoints());
  }

  private String writeCredentials(ServiceSetup before, ServiceSetup after) throws IOException {
    Path directory = target.path(credentials);
    Path secret = secret();
    boolean isFirst = !before.value(Credentials.VARIABLE).equals(credentials);
    String user = workload.user().isEmpty() && isFirst ? after.user() : workload.user();
    if (after.user().isEmpty() && !before.user().isEmpty()) {
      user = "root";
    }
    Optional<UserPrincipal> owner =
        user.isEmpty() ? ownerOfSecret(directory) : Optional.of(target.user(user));

    InstallTarget.createDirectories(directory);
    String result = staged.install(directory);
    for (String name : staged.bundle().files().keySet()) {
      Path file = directory.resolve(name);
      if (!file.equals(secret) && (isFirst || InstallTarget.isPrivateToRoot(file))) {
        InstallTarget.setMode(file, "rw-r--r--");
      }
    }
    if (owner.isPresent()) {
      Files.setOwner(secret, owner.get());
    }
    return result;
  }

  private Path secret() {
    return target
        .path(credentials)
        .resolve(staged.bundle().files().containsKey(TOKEN) ? TOKEN : KEY);
  }

  private static Optional<UserPrincipal> ownerOfSecret(Path directory) throws IOException {
    for (String name : List.of(TOKEN, KEY)) {
      if (Files.exists(directory.resolve(name))) {
        return Optional.of(Files.getOwner(directory.resolve(name)));
      }
    }
    return Optional.empty();
  }

  private String adoptUnits(ServiceSetup before, ServiceSetup after, Consumer<String> progress)
      throws IOException, InterruptedException {
    boolean hasFile = !after.file().isEmpty();
    // The file may use any of the variables.
    Map<String, String> variables = new HashMap<>(after.environment().variables());
    variables
        .keySet()
        .removeIf(name ->
            hasFile
                ? name.equals(ServiceSetup.OPTIONS)
                : !List.of(Credentials.VARIABLE, ServiceSetup.ENDPOINTS).contains(name));
    after.writeFile(target, group);
    try {
      return new UnitInstallation(group)
          .install(
              workload.units(),
              hasFile ? after.options() : before.optionsFor(workload),
              variables,
              target.startTimeout(),
              progress);
    } catch (IOException | IllegalArgumentException e) {
      before.writeFile(target, group);
      throw e;
    }
  }

  /** Starts the service, and returns to the earlier setup if it fails. */
  private void start(ServiceSetup earlier, boolean restarts, Optional<UserPrincipal> secretOwner)
      throws IOException, InterruptedException {
    Instant started = Instant.now();
    SystemdService.reloadUnits();
    try {
      if (restarts) {
        service.call("restart");
      }
      service.enableAndStart();
    } catch (IOException e) {
      String log = service.lastLogLines(started);
      earlier.write(target, group);
      if (secretOwner.isPresent()) {
        Files.setOwner(secret(), secretOwner.get());
      }
      SystemdService.reloadUnits();
      service.call(earlier.hasWorkload() ? "restart --no-block" : "disable --now");
      throw new IOException(
          "%s has not started, so only its credentials were installed; its log ends with: %s"
              .formatted(service, log),
          e);
    }
  }
}
