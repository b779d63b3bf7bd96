package io.baton.cli.install;

import io.baton.operator.internal.CommandFailure;
import io.baton.run.unit.ServiceEnvironment;
import io.baton.tls.Credentials;
import io.baton.tls.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What {@code baton-run@GROUP} is configured with: its environment file, and a drop-in for its
 * user.
 *
 * @param user the user in the drop-in, or empty if there is no drop-in
 */
record ServiceSetup(EnvironmentFile environment, String user) {
  static final String ENDPOINTS = "BATON_ENDPOINTS";
  private static final String COMMAND = "COMMAND";
  static final String OPTIONS = "OPTIONS";
  static final String DEFAULT_HTTP = "--http=0.0.0.0:7080";
  private static final String RESTART_UNHEALTHY = "--restart-unhealthy";

  static ServiceSetup read(InstallTarget target, String group) throws IOException {
    return new ServiceSetup(
        EnvironmentFile.read(environmentFile(target, group)),
        EnvironmentFile.read(dropIn(target, group)).get("User").orElse(""));
  }

  /** Writes the environment file last, because the service cannot start without it. */
  void write(InstallTarget target, String group) throws IOException {
    Path dropIn = dropIn(target, group);
    if (user.isEmpty()) {
      Files.deleteIfExists(dropIn);
    } else {
      InstallTarget.createDirectories(Objects.requireNonNull(dropIn.getParent()));
      PrivateFile.write(dropIn, "# Written by baton install.\n[Service]\nUser=" + user + "\n");
      InstallTarget.setMode(dropIn, "rw-r--r--");
    }
    environment.write();
  }

  boolean hasWorkload() {
    return !value(COMMAND).isEmpty() || !value(OPTIONS).isEmpty();
  }

  boolean hasUnits() {
    return value(OPTIONS).contains("--unit");
  }

  String value(String name) {
    return environment.get(name).orElse("");
  }

  ServiceSetup with(String name, String value) {
    return new ServiceSetup(environment.with(name, value), user);
  }

  /**
   * Returns the setup that runs the workload. Whatever the workload does not mention stays.
   *
   * @param httpIsFree whether a new command gets the unit's default HTTP port
   */
  ServiceSetup running(Workload workload, boolean httpIsFree) {
    if (hasWorkload() && workload.isGiven() && hasUnits() == workload.units().isEmpty()) {
      throw CommandFailure.precondition(
          "cannot change between a command and --unit; first run: baton run GROUP --uninstall");
    }
    EnvironmentFile next = environment;
    List<String> options = optionsFor(workload);
    if (!workload.command().isEmpty()) {
      next = next.with(COMMAND, ServiceEnvironment.words(workload.command()));
      if (httpIsFree && options.stream().noneMatch(option -> option.startsWith("--http="))) {
        options.add(0, DEFAULT_HTTP);
      }
    }
    if (workload.isGiven() && !(hasWorkload() && workload.allOptions().isEmpty())) {
      next = next.with(OPTIONS, ServiceEnvironment.words(options));
    }
    boolean setsUser = hasWorkload() ? !workload.user().isEmpty() : workload.isGiven();
    return new ServiceSetup(next, setsUser ? workload.user() : user);
  }

  /**
   * Returns the workload's options. Release 0.6.0 added {@code --restart-unhealthy}, which is kept,
   * so that a repeated installation changes nothing.
   */
  List<String> optionsFor(Workload workload) {
    List<String> options = new ArrayList<>(workload.allOptions());
    boolean wanted = value(OPTIONS).matches("(?s)(.*\\s)?" + RESTART_UNHEALTHY + "(\\s.*)?");
    if (wanted
        && options.stream()
            .noneMatch(each -> each.matches("--((no-)?restart-unhealthy|recipe)\\b.*"))) {
      options.add(RESTART_UNHEALTHY);
    }
    return options;
  }

  /** Returns whether the running service would notice no difference, except in its endpoints. */
  boolean runsLike(ServiceSetup other) {
    return user.equals(other.user)
        && Stream.of(COMMAND, OPTIONS, Credentials.VARIABLE)
            .allMatch(name -> value(name).equals(other.value(name)));
  }

  /** Returns whether no other group on the machine has the default HTTP port. */
  static boolean isHttpFree(InstallTarget target, String group) throws IOException {
    for (EnvironmentFile other : otherEnvironments(target, group)) {
      String fallback = other.get(COMMAND).isPresent() ? DEFAULT_HTTP : "";
      if (other.get(OPTIONS).orElse(fallback).contains(":7080")) {
        return false;
      }
    }
    return true;
  }

  /** Reads the environment files of the machine's other groups. */
  static List<EnvironmentFile> otherEnvironments(InstallTarget target, String group)
      throws IOException {
    Path directory = target.path("/etc/baton");
    List<EnvironmentFile> others = new ArrayList<>();
    if (Files.isDirectory(directory)) {
      try (Stream<Path> files = Files.list(directory)) {
        for (Path file : files.toList()) {
          if (file.toString().endsWith(".env")
              && Files.isRegularFile(file)
              && !file.equals(environmentFile(target, group))) {
            others.add(EnvironmentFile.read(file));
          }
        }
      }
    }
    return others;
  }

  static Path environmentFile(InstallTarget target, String group) {
    return target.path("/etc/baton/" + group + ".env");
  }

  private static Path dropIn(InstallTarget target, String group) {
    return target.path(ServiceEnvironment.userDropIn(group));
  }
}
