package io.baton.jepsen.kubernetes.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.baton.jepsen.machine.ChildProcess;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Collectors;

/** Runs short commands. */
public final class Commands {
  private Commands() {}

  /** Runs the command, and returns its output. Throws IllegalStateException if it fails. */
  public static String run(String... command) {
    return run(new ProcessBuilder(command));
  }

  /** Like {@link #run(String...)}, for a command with its own environment or directory. */
  public static String run(ProcessBuilder command) {
    command.redirectErrorStream(true).redirectInput(new File("/dev/null"));
    Process process = ChildProcess.start(command.command().get(0), command).process();
    try (InputStream stream = process.getInputStream()) {
      String output = new String(stream.readAllBytes(), UTF_8).strip();
      if (process.onExit().join().exitValue() != 0) {
        throw new IllegalStateException(String.join(" ", command.command()) + " failed: " + output);
      }
      return output;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Quotes the words as one line of a shell script. */
  static String quote(List<?> words) {
    return words.stream()
        .map(word -> "'" + word.toString().replace("'", "'\\''") + "'")
        .collect(Collectors.joining(" "));
  }
}
