package io.baton.run.cron;

import io.baton.files.InputLimit;
import io.baton.run.guard.Program;
import io.baton.run.os.NativeText;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Gives one run of a line the process that cron would give it: its user, variables, directory,
 * input, and a private file for its output. Commands run with no other variables than these.
 */
final class LineProcess implements AutoCloseable {
  /** The files that cron reads through PAM. */
  private static final List<Path> MACHINE_VARIABLES =
      List.of(Path.of("/etc/environment"), Path.of("/etc/default/locale"));

  /** Deletes the files once they are open, so that a killed process leaves no output behind. */
  private static final String REDIRECT =
      """
      exec <"$1" >>"$2" 2>&1; command -p rm -f "$1" "$2" 2>/dev/null; shift 2; exec "$@"\
      """;

  private static final String START_SHELL =
      """
      cd "$HOME" 2>/dev/null || cd /; unset OLDPWD; exec "$SHELL" -c "$1"\
      """;

  private final CrontabLine line;
  private final Path inputFile;
  private final Path outputFile;
  private final FileInputStream output;

  private LineProcess(CrontabLine line, Path inputFile, Path outputFile) throws IOException {
    this.line = line;
    this.inputFile = inputFile;
    this.outputFile = outputFile;
    Files.write(inputFile, NativeText.encode(line.input()));
    output = new FileInputStream(outputFile.toFile());
  }

  /** Creates the temporary files. */
  static LineProcess prepare(CrontabLine line) throws IOException {
    List<Path> files = new ArrayList<>();
    try {
      files.add(Files.createTempFile("baton-cron-", ".in"));
      files.add(Files.createTempFile("baton-cron-", ".out"));
      return new LineProcess(line, files.get(0), files.get(1));
    } catch (IOException e) {
      files.forEach(file -> file.toFile().delete());
      throw e;
    }
  }

  CrontabLine line() {
    return line;
  }

  /** Returns the program. Its variables are in no argument, because all users can read those. */
  Program program(Map<String, String> added) {
    List<String> arguments = new ArrayList<>(List.of(Program.SHELL, "-c", REDIRECT, "cron"));
    arguments.addAll(List.of(inputFile.toString(), outputFile.toString()));
    arguments.addAll(line.user().switchCommand());
    arguments.addAll(List.of(Program.SHELL, "-c", START_SHELL, "cron", line.command()));

    Map<String, String> variables = machineVariables();
    variables.put("SHELL", Program.SHELL);
    variables.put("PATH", "/usr/bin:/bin");
    variables.put("HOME", line.user().home());
    variables.putAll(line.variables());
    variables.put("LOGNAME", line.user().name());
    variables.putAll(added);
    return new Program(arguments, variables);
  }

  private static Map<String, String> machineVariables() {
    Map<String, String> variables = new TreeMap<>();
    for (Path file : MACHINE_VARIABLES) {
      try {
        NativeText.decode(InputLimit.SMALL_FILE.read(file))
            .lines()
            .forEach(line -> addVariable(line, variables));
      } catch (IOException absent) {
        // Both files are optional.
      }
    }
    return variables;
  }

  private static void addVariable(String line, Map<String, String> variables) {
    try {
      CrontabParser.variable(line.strip().replaceFirst("^export ", ""))
          .ifPresent(variable -> variables.put(variable.getKey(), variable.getValue()));
    } catch (IllegalArgumentException invalid) {
      // A mistake in a file of the machine stops no line under cron either.
    }
  }

  /** Returns what the command has written to standard output and standard error, from its start. */
  InputStream output() throws IOException {
    output.getChannel().position(0);
    return output;
  }

  @Override
  public void close() {
    try (output) {
      Files.deleteIfExists(inputFile);
      Files.deleteIfExists(outputFile);
    } catch (IOException e) {
      // The files are private, and the system cleans their directory.
    }
  }
}
