package io.baton.cli.install;

import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;

/** The settings of a configuration that has passed the coordinator's own checks. */
record CheckedConfiguration(Map<String, String> settings) {
  /** Checks the file with the certificates of the directory, and fails with the mistakes. */
  static CheckedConfiguration of(Path root, Path file, Path certificates) {
    ToolProvider tool =
        ToolProvider.findFirst("baton-config-check")
            .orElseThrow(() ->
                new CommandFailure(
                    ExitCode.FAILED,
                    "the coordinator's libraries are missing; use the launcher bin/baton"));
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    String[] arguments = {root.toString(), file.toString(), certificates.toString()};
    if (tool.run(new PrintWriter(out), new PrintWriter(err), arguments) != 0) {
      throw new CommandFailure(
              ExitCode.PRECONDITION,
              err.toString().replace(certificates + "/", "the bundle's ").lines().toList())
          .withSuffix("nothing was installed");
    }
    return new CheckedConfiguration(
        out.toString()
            .lines()
            .map(line -> line.split("=", 2))
            .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1])));
  }

  /** Returns a setting, or an empty string if the configuration has none. */
  String get(String name) {
    return settings.getOrDefault(name, "");
  }
}
