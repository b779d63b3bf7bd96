package io.baton.testing;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds and runs the programs that are installed for the tests. */
public final class Programs {
  private Programs() {}

  /**
   * Returns the directories in which programs are found: those that {@link Need} installs into, the
   * PATH, and the system directories that an ordinary user's PATH lacks.
   */
  public static List<String> searchPath() {
    List<String> path = new ArrayList<>();
    entriesOf(environments()).forEach(directory -> path.add(directory.resolve("bin").toString()));
    path.addAll(List.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1)));
    path.addAll(List.of("/usr/sbin", "/sbin"));
    return path.stream().distinct().toList();
  }

  /** Returns the location of a program, if it is installed. */
  public static Optional<Path> find(String name) {
    return searchPath().stream()
        .map(directory -> Path.of(directory, name).toAbsolutePath())
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** Returns the location of a program that the test {@link Requires}. */
  public static Path get(String name) {
    return find(name)
        .orElseThrow(
            () -> new IllegalStateException(name + " is not installed; declare it with @Requires"));
  }

  /**
   * Runs a command to its end, and returns its standard output and standard error.
   *
   * @throws IllegalStateException with the output, if the exit code is not 0
   */
  public static String run(Path directory, List<String> command) {
    try {
      Process process =
          new ProcessBuilder(command)
              .directory(directory.toFile())
              .redirectErrorStream(true)
              .start();
      process.getOutputStream().close();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      int code = process.onExit().join().exitValue();
      if (code != 0) {
        throw new IllegalStateException(
            String.join(" ", command) + " exited with " + code + ":\n" + output.strip());
      }
      return output;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns whether this process is root, and not only within a user namespace. */
  static boolean isRoot() {
    try {
      Path users = Path.of("/proc/self/uid_map");
      return Files.exists(users)
          && Files.getAttribute(users, "unix:uid").equals(0)
          && Files.readString(users).contains("4294967295");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the directory of the conda environments. */
  static Path environments() {
    return Checkout.cache().resolve("conda");
  }

  /** Returns the sorted entries of a directory, which need not exist. */
  private static List<Path> entriesOf(Path directory) {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
