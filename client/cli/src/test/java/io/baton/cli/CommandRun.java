package io.baton.cli;

import io.baton.cli.output.ProcessStreams;
import io.baton.cli.output.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** Runs the CLI in this process, and holds its exit code and output. */
record CommandRun(int code, String out, String err) {
  static CommandRun of(String... args) {
    return answering("", args);
  }

  /**
   * Runs the CLI with {@code typed} as the user's input. The run is interactive unless the input is
   * empty.
   */
  static CommandRun answering(String typed, String... args) {
    return with(typed, !typed.isEmpty(), Map.of(), args);
  }

  /** Runs the CLI non-interactively, with additional environment variables. */
  static CommandRun withEnvironment(Map<String, String> environment, String... args) {
    return with("", false, environment, args);
  }

  /** Runs the CLI with {@code piped} as standard input. */
  static CommandRun withStdin(String piped, String... args) {
    return with(piped, false, Map.of(), args);
  }

  /** Runs the CLI with its output formatted for the given terminal. */
  static CommandRun on(Terminal terminal, String... args) {
    return with("", false, Map.of(), terminal, new ByteArrayOutputStream(), args);
  }

  /**
   * Runs the CLI for the given terminal and writes to {@code out}, which the test can read while
   * the CLI runs.
   */
  static CommandRun on(Terminal terminal, ByteArrayOutputStream out, String... args) {
    return with("", false, Map.of(), terminal, out, args);
  }

  private static CommandRun with(
      String in, boolean interactive, Map<String, String> variables, String... args) {
    return with(in, interactive, variables, Terminal.NONE, new ByteArrayOutputStream(), args);
  }

  private static CommandRun with(
      String in,
      boolean interactive,
      Map<String, String> variables,
      Terminal terminal,
      ByteArrayOutputStream out,
      String... args) {
    Map<String, String> environment = new HashMap<>(Map.of("USER", "alice", "HOSTNAME", "desk"));
    environment.putAll(variables);
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    PrintStream errors = new PrintStream(err, true, StandardCharsets.UTF_8);
    ProcessStreams streams =
        new ProcessStreams(
            new PrintStream(out, true, StandardCharsets.UTF_8),
            errors,
            new ByteArrayInputStream(in.getBytes(StandardCharsets.UTF_8)),
            interactive,
            environment,
            terminal,
            prompt -> errors.append(prompt).flush());
    int code = new Main(streams).run(args);
    return new CommandRun(
        code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }
}
