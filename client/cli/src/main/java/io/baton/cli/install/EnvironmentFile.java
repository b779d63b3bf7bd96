package io.baton.cli.install;

import io.baton.run.unit.ServiceEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;

/** The text of a systemd environment file. A change keeps all other lines as they were edited. */
record EnvironmentFile(String text) {
  /** Reads the file, or returns a new one if it does not exist. */
  static EnvironmentFile read(Path file) throws IOException {
    return new EnvironmentFile(
        Files.exists(file) ? Files.readString(file) : ServiceEnvironment.HEADER);
  }

  /** Returns the last value of the variable, without the quotes around it. */
  Optional<String> get(String name) {
    return text.lines()
        .filter(line -> sets(line, name))
        .reduce((first, second) -> second)
        .map(line -> line.substring(line.indexOf('=') + 1).strip())
        .map(value -> value.replaceFirst("^'([^']*)'$|^\"([^\"]*)\"$", "$1$2"));
  }

  EnvironmentFile with(String name, String value) {
    if (get(name).equals(Optional.of(value))) {
      return this;
    }
    return new EnvironmentFile(
        text.lines()
                .filter(line -> !sets(line, name))
                .map(line -> line + "\n")
                .collect(Collectors.joining())
            + ServiceEnvironment.line(name, value));
  }

  private static boolean sets(String line, String name) {
    return line.strip().startsWith(name + "=");
  }
}
