package io.baton.run.postgres.io;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.baton.run.guard.Program;
import io.baton.run.postgres.decision.Quotation;
import io.baton.run.recipe.ProgramRunner;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs PostgreSQL's programs and the user's commands. Thread-safe. */
public record Programs(Path bin, Map<String, String> environment, ProgramRunner runner) {
  public static final Duration NO_TIMEOUT = Duration.ofDays(3_650);

  /** The variables that would send a connection to another server than the one that is named. */
  public static final List<String> REDIRECTING = List.of("PGHOSTADDR", "PGSERVICE");

  private static final int SUMMARY_LENGTH = 400;
  private static final String SESSION_OPTIONS =
      "-c statement_timeout=0 -c idle_session_timeout=0 -c search_path=pg_catalog -c jit=off"
          + " -c default_transaction_isolation=read\\ committed"
          + " -c client_min_messages=error -c standard_conforming_strings=on";

  /** Returns the command for a program beside the server, which has the server's version. */
  public List<String> command(String name, String... arguments) {
    List<String> command = new ArrayList<>(List.of(bin.resolve(name).toString()));
    command.addAll(List.of(arguments));
    return command;
  }

  /** Returns the variables for the recipe's own connections. The server must not inherit them. */
  public Map<String, String> clientVariables() {
    Map<String, String> variables = new HashMap<>();
    variables.put("LC_ALL", "C");
    variables.put("PGAPPNAME", "baton");
    variables.put("PGCLIENTENCODING", "UTF8");
    variables.put("PGCONNECT_TIMEOUT", "3");
    variables.put("PGDATABASE", database());
    variables.put("PGOPTIONS", SESSION_OPTIONS);
    variables.put("PGTARGETSESSIONATTRS", "any");
    return variables;
  }

  public String database() {
    String name = environment.getOrDefault("PGDATABASE", "");
    return name.isEmpty() ? "postgres" : name;
  }

  /** Starts a program that changes no files, and that ends by itself or with its input. */
  public Process start(List<String> command, Map<String, String> variables) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().clear();
    builder.environment().putAll(environment);
    builder.environment().keySet().removeAll(REDIRECTING);
    builder.environment().putAll(variables);
    return builder.start();
  }

  /** Returns the short output of a program that only reads files. */
  public String query(List<String> command) throws IOException, InterruptedException {
    Process process = start(command, Map.of("LC_ALL", "C"));
    try (InputStream stream = process.getInputStream()) {
      int exitCode = process.waitFor();
      String output = new String(stream.readAllBytes(), UTF_8).strip();
      if (exitCode != 0) {
        throw new IOException(Quotation.of(command.get(0) + " failed", output));
      }
      return output;
    } finally {
      process.destroyForcibly();
    }
  }

  /** Returns the exit code of a program that has failed, and quotes the end of its output. */
  public static String summary(ProgramRunner.Result result) {
    String code = "exit code " + result.exitCode();
    String line = result.output().strip().replaceAll("\\s+", " ");
    return line.isEmpty()
        ? code
        : Quotation.of(code, line.substring(Math.max(0, line.length() - SUMMARY_LENGTH)));
  }

  /** Runs a program that must not outlive the action. */
  public ProgramRunner.Result run(List<String> command, Map<String, String> variables)
      throws IOException, InterruptedException {
    return run(command, variables, NO_TIMEOUT);
  }

  public ProgramRunner.Result run(
      List<String> command, Map<String, String> variables, Duration timeout)
      throws IOException, InterruptedException {
    return run(Path.of("."), command, variables, timeout);
  }

  /** Opens a replication connection, and closes it again. */
  public ProgramRunner.Result tryReplication(String conninfo, Map<String, String> variables)
      throws IOException, InterruptedException {
    return run(
        command("psql", "-Xw", "-d", conninfo + " replication=true", "-c", "IDENTIFY_SYSTEM"),
        variables,
        Duration.ofSeconds(10));
  }

  /** Runs one of the user's shell commands. */
  public ProgramRunner.Result shell(
      Path directory, String line, Map<String, String> variables, Duration timeout)
      throws IOException, InterruptedException {
    return run(directory, List.of("/bin/sh", "-c", line), variables, timeout);
  }

  private ProgramRunner.Result run(
      Path directory, List<String> command, Map<String, String> variables, Duration timeout)
      throws IOException, InterruptedException {
    String script =
        "exec 2>&1 </dev/null; unset %s; { [ \"$0\" = . ] || cd \"$0\"; } && exec \"$@\""
            .formatted(String.join(" ", REDIRECTING));
    List<String> words = new ArrayList<>(List.of("/bin/sh", "-c", script, directory.toString()));
    words.addAll(command);
    return runner.run(new Program(words, variables), timeout);
  }
}
