package io.baton.cli.install;

import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a service runs while it is active: a command, existing systemd units, or nothing.
 *
 * @param options the options of {@code baton run}
 * @param user the user who runs the command or the embedded agent, or empty if none was given
 * @param file the text of the service file that the command, the units and the user are from, or an
 *     empty string. The options override it.
 * @param fileOptions the options in that file
 */
public record Workload(
    List<String> command,
    List<String> units,
    List<String> options,
    String user,
    String file,
    List<String> fileOptions) {
  /** The PATH of a systemd service. */
  private static final List<String> PATH =
      List.of("/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin");

  /** Throws an {@link IllegalArgumentException} if the parts contradict each other. */
  public Workload {
    command = List.copyOf(command);
    units = List.copyOf(units);
    options = List.copyOf(options);
    fileOptions = List.copyOf(fileOptions);
    if (!units.isEmpty() && !(command.isEmpty() && user.isEmpty())) {
      throw new IllegalArgumentException("--unit cannot be used with a command or --user");
    }
    if (!options.isEmpty() && command.isEmpty() && units.isEmpty() && file.isEmpty()) {
      throw new IllegalArgumentException("--run-option needs a command or --unit");
    }
    if (options.stream()
        .anyMatch(each -> each.matches("--(unit|file|install|uninstall|help)?(=.*)?"))) {
      throw new IllegalArgumentException(
          "--run-option cannot be unit, file, install, uninstall or help; for a unit, use --unit");
    }
    if (!user.matches("|[A-Za-z0-9_][A-Za-z0-9._@-]*")) {
      throw new IllegalArgumentException("--user: '" + user + "' is not the name of a user");
    }
  }

  /** Creates a workload without a service file. */
  public Workload(List<String> command, List<String> units, List<String> options, String user) {
    this(command, units, options, user, "", List.of());
  }

  /** Returns whether the command line or the file has an option with a value. */
  boolean has(String option) {
    return Stream.concat(options.stream(), fileOptions.stream())
        .anyMatch(each -> each.startsWith(option + "="));
  }

  /** Returns whether there is something to run. */
  public boolean isGiven() {
    return !command.isEmpty() || !units.isEmpty() || !file.isEmpty();
  }

  /** Returns the options of {@code baton run}, including those for the units. */
  List<String> allOptions() {
    return Stream.concat(units.stream().map(unit -> "--unit=" + unit), options.stream()).toList();
  }

  /** Fails if the program is missing, which a standby would otherwise notice only in a failover. */
  void requireProgram(InstallTarget target) {
    if (command.isEmpty()) {
      return;
    }
    String program = command.get(0);
    Stream<String> candidates =
        program.contains("/")
            ? Stream.of(program).filter(path -> path.startsWith("/"))
            : PATH.stream().map(directory -> directory + "/" + program);
    if (candidates.map(target::path).noneMatch(Workload::isProgram)) {
      throw new CommandFailure(
          ExitCode.NOT_FOUND,
          program
              + " is not a program on this machine; install it first, and give its absolute path");
    }
  }

  private static boolean isProgram(Path file) {
    return Files.isRegularFile(file) && Files.isExecutable(file);
  }
}
