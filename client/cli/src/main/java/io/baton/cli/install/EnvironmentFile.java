package io.baton.cli.install;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.baton.files.InputLimit;
import io.baton.operator.internal.CommandFailure;
import io.baton.run.unit.ServiceEnvironment;
import io.baton.tls.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A systemd environment file. A change keeps all other lines as they were edited.
 *
 * @param bytes one character for each byte. systemd neither converts nor cleans the text, and
 *     accepts comments in any encoding
 */
record EnvironmentFile(Path file, String bytes) {
  /** Reads the file, or returns a new one if it does not exist. Every error names the file. */
  static EnvironmentFile read(Path file) throws IOException {
    if (!Files.exists(file)) {
      return new EnvironmentFile(file, ServiceEnvironment.HEADER);
    }
    if (!Files.isRegularFile(file)) {
      throw new IOException(file + " is not a regular file");
    }
    String bytes = new String(InputLimit.SMALL_FILE.read(file), ISO_8859_1);
    if (bytes.indexOf('\0') >= 0) {
      throw new IOException(
          file + " is UTF-16 or binary, which systemd cannot read; save it as UTF-8");
    }
    return new EnvironmentFile(file, bytes);
  }

  void write() throws IOException {
    PrivateFile.write(file, out -> out.write(bytes.getBytes(ISO_8859_1)));
  }

  /** Returns the value that systemd gives the variable. */
  Optional<String> get(String name) {
    return assignments(name).stream()
        .reduce((first, second) -> second)
        .map(last -> new String(last.value().getBytes(ISO_8859_1), UTF_8));
  }

  /** Returns all variables. */
  Map<String, String> variables() {
    Map<String, String> variables = new HashMap<>();
    EnvironmentParser.parse(bytes)
        .forEach(each -> variables.put(each.name(), get(each.name()).orElseThrow()));
    return variables;
  }

  EnvironmentFile with(String name, String value) {
    if (get(name).equals(Optional.of(value))) {
      return this;
    }
    StringBuilder others = new StringBuilder();
    int from = 0;
    for (EnvironmentParser.Assignment each : assignments(name)) {
      others.append(bytes, from, each.start());
      from = each.end();
    }
    String line = new String(ServiceEnvironment.line(name, value).getBytes(UTF_8), ISO_8859_1);
    EnvironmentFile changed =
        new EnvironmentFile(file, terminated(others + bytes.substring(from)) + line);
    if (!changed.get(name).equals(Optional.of(value))) {
      throw CommandFailure.precondition(
          "cannot set " + name + " in " + file + "; close the open quote in that file");
    }
    return changed;
  }

  /** Ends the last line, even if a backslash continues it. */
  private static String terminated(String text) {
    String lines = text.isEmpty() || text.endsWith("\n") ? text : text + "\n";
    return lines.endsWith("\\\n") ? lines + "\n" : lines;
  }

  private List<EnvironmentParser.Assignment> assignments(String name) {
    return EnvironmentParser.parse(bytes).stream()
        .filter(each -> each.name().equals(name))
        .toList();
  }
}
