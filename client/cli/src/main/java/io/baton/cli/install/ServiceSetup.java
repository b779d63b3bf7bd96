package io.baton.cli.install;

import io.baton.files.InputLimit;
import io.baton.operator.internal.CommandFailure;
import io.baton.run.unit.ServiceEnvironment;
import io.baton.tls.Credentials;
import io.baton.tls.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What {@code baton-run@GROUP} is configured with: its environment file, its service file, and a
 * drop-in for its user.
 *
 * @param user the user in the drop-in, or empty if there is no drop-in
 * @param holdsAddress whether the drop-in gives the supervisor the capabilities for a floating IP
 * @param file the text of the service file, or empty if there is none
 */
record ServiceSetup(EnvironmentFile environment, String user, boolean holdsAddress, String file) {
  private static final String CAPABILITIES = "AmbientCapabilities";
  private static final Pattern WORD = Pattern.compile("(?:\"[^\"]*+\"|\\S)++");
  static final String ENDPOINTS = "BATON_ENDPOINTS";
  private static final String COMMAND = "COMMAND";
  static final String OPTIONS = "OPTIONS";
  static final String DEFAULT_HTTP = "--http=0.0.0.0:7080";
  private static final String RESTART_UNHEALTHY = "--restart-unhealthy";

  static ServiceSetup read(InstallTarget target, String group) throws IOException {
    EnvironmentFile dropIn = EnvironmentFile.read(dropIn(target, group));
    return new ServiceSetup(
        EnvironmentFile.read(environmentFile(target, group)),
        dropIn.get("User").orElse(""),
        dropIn.get(CAPABILITIES).isPresent(),
        readFile(target, group));
  }

  private static String readFile(InstallTarget target, String group) throws IOException {
    Path path = target.path(ServiceEnvironment.serviceFile(group));
    return Files.exists(path)
        ? new String(InputLimit.SMALL_FILE.read(path), StandardCharsets.UTF_8)
        : "";
  }

  /** The file stays root's, so that the program cannot change what its supervisor does. */
  void writeFile(InstallTarget target, String group) throws IOException {
    writeOrDelete(target.path(ServiceEnvironment.serviceFile(group)), file);
  }

  private static void writeOrDelete(Path path, String text) throws IOException {
    if (text.isEmpty()) {
      Files.deleteIfExists(path);
    } else {
      InstallTarget.createDirectories(Objects.requireNonNull(path.getParent()));
      PrivateFile.write(path, text);
      InstallTarget.setMode(path, "rw-r--r--");
    }
  }

  /** Writes the environment file last, because the service cannot start without it. */
  void write(InstallTarget target, String group) throws IOException {
    String dropIn =
        "# Written by baton install.\n[Service]\nUser="
            + user
            + "\n"
            + (holdsAddress ? CAPABILITIES + "=CAP_NET_ADMIN CAP_NET_RAW\n" : "");
    writeOrDelete(dropIn(target, group), user.isEmpty() ? "" : dropIn);
    writeFile(target, group);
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
    return new ServiceSetup(environment.with(name, value), user, holdsAddress, file);
  }

  /**
   * Returns the setup that runs the workload. Whatever the workload does not mention stays.
   *
   * @param httpIsFree whether a new command gets the unit's default HTTP port
   */
  ServiceSetup running(Workload workload, String group, boolean httpIsFree) {
    if (hasWorkload() && workload.isGiven() && hasUnits() == workload.units().isEmpty()) {
      throw CommandFailure.precondition(
          "cannot change between a command and --unit; first run: baton run GROUP --uninstall");
    }
    if (!workload.file().isEmpty()) {
      return runningFile(workload, group, httpIsFree);
    }
    EnvironmentFile next = environment;
    List<String> options = optionsFor(workload);
    if (!workload.command().isEmpty()) {
      next = next.with(COMMAND, ServiceEnvironment.words(workload.command()));
      if (httpIsFree && options.stream().noneMatch(option -> option.startsWith("--http="))) {
        options.add(0, DEFAULT_HTTP);
      }
    }
    if (workload.isGiven()
        && !(hasWorkload() && file.isEmpty() && workload.allOptions().isEmpty())) {
      next = next.with(OPTIONS, ServiceEnvironment.words(options));
    }
    boolean setsUser = hasWorkload() ? !workload.user().isEmpty() : workload.isGiven();
    boolean keepsFile = !workload.isGiven() && !file.isEmpty();
    if (keepsFile && setsUser && !workload.user().equals(user)) {
      throw CommandFailure.precondition(
          "the service's user is set by its service file; change it there");
    }
    boolean hasAddress = next.get(OPTIONS).orElse("").matches("(?s)(.*\\s)?--ip[=\\s].*");
    return new ServiceSetup(
        next,
        setsUser ? workload.user() : user,
        (workload.isGiven() || (setsUser && !keepsFile)) ? hasAddress : holdsAddress,
        keepsFile ? file : "");
  }

  /** The unit runs the file itself. Its options have only what is particular to this machine. */
  private ServiceSetup runningFile(Workload workload, String group, boolean httpIsFree) {
    EnvironmentFile next = environment;
    String fileOption = "--file=" + ServiceEnvironment.serviceFile(group);
    boolean keepsOptions = options().contains(fileOption) && workload.options().isEmpty();
    List<String> options = new ArrayList<>(keepsOptions ? options() : workload.options());
    if (!(keepsOptions && file.equals(workload.file()))) {
      options.removeIf(each -> each.equals(fileOption) || each.startsWith("--unit="));
      if (keepsOptions && workload.has("--http")) {
        options.remove(DEFAULT_HTTP);
      }
      if (httpIsFree
          && !workload.has("--http")
          && options.stream().noneMatch(each -> each.startsWith("--http"))) {
        options.addFirst(DEFAULT_HTTP);
      }
      options.addFirst(fileOption);
      workload.units().forEach(unit -> options.add("--unit=" + unit));
      next = next.with(COMMAND, "").with(OPTIONS, ServiceEnvironment.words(options));
    }
    boolean hasAddress =
        workload.has("--ip") || options.stream().anyMatch(each -> each.startsWith("--ip"));
    return new ServiceSetup(next, workload.user(), hasAddress, workload.file());
  }

  /** Returns the options, as systemd splits them. */
  List<String> options() {
    return WORD.matcher(value(OPTIONS))
        .results()
        .map(word -> word.group().replace("\"", ""))
        .toList();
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
        && file.equals(other.file)
        && Stream.of(COMMAND, OPTIONS, Credentials.VARIABLE)
            .allMatch(name -> value(name).equals(other.value(name)));
  }

  /** Returns whether no other group on the machine has the default HTTP port. */
  static boolean isHttpFree(InstallTarget target, String group) throws IOException {
    for (EnvironmentFile other : otherEnvironments(target, group)) {
      String fallback = other.get(COMMAND).isPresent() ? DEFAULT_HTTP : "";
      if ((other.get(OPTIONS).orElse(fallback) + fileOf(target, other)).contains(":7080")) {
        return false;
      }
    }
    return true;
  }

  /** Returns the text of the service file that goes with an environment file, if there is one. */
  static String fileOf(InstallTarget target, EnvironmentFile environment) throws IOException {
    return readFile(
        target, String.valueOf(environment.file().getFileName()).replaceFirst("\\.env$", ""));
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
