package io.baton.prove;

import io.baton.testing.Programs;
import io.baton.testing.Seed;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Starts the JVMs of {@link ForkMain}.
 *
 * @param properties the system properties of the tests, as -D options
 * @param logs the directory for each JVM's output
 */
record Forks(Selection selection, List<String> properties, Path logs) {
  private static final Duration GATE_TIMEOUT = Duration.ofMinutes(30);
  private static final Duration TIMEOUT = Duration.ofHours(3);

  /** Returns the selected checks of a built module. */
  List<Check> discover(Path module) throws IOException, InterruptedException {
    if (!mayHaveChecks(module)) {
      return List.of();
    }
    Path output = Files.createTempFile("baton-checks.", ".tsv");
    Path log = logs.resolve("discovery.log");
    try {
      Check anyClass = new Check(module, "", selection.area(), Set.of(), false);
      if (LoggedCommand.run(jvm(anyClass, 1, logs, output), log, TIMEOUT) != 0) {
        throw new IllegalStateException(
            "cannot list the tests of " + module + ":\n" + Files.readString(log));
      }
      return Files.readAllLines(output).stream().map(line -> Check.parse(module, line)).toList();
    } finally {
      Files.delete(output);
      Files.deleteIfExists(log);
    }
  }

  /**
   * Saves a JVM for each module whose classes do not even mention the tier, or the wanted class.
   */
  private boolean mayHaveChecks(Path module) throws IOException {
    try (Stream<Path> files = Files.walk(module.resolve("target/test-classes"))) {
      for (Path file : files.filter(path -> path.toString().endsWith(".class")).toList()) {
        if (selection.test().isEmpty()
            ? mentionsTier(Files.readString(file, StandardCharsets.ISO_8859_1))
            : selection.matchesClass(file.getFileName().toString())) {
          return true;
        }
      }
      return false;
    }
  }

  private boolean mentionsTier(String classFile) {
    return classFile.contains("api/Tag;") && classFile.contains(selection.tier());
  }

  /** Runs a check, in the sandbox if it needs namespaces. Its temporary files outlast a failure. */
  Outcome run(Check check, long seed) throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    Path temporary = Files.createTempDirectory("bt");
    Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString("rwxrwxrwx"));
    Path output = Files.createFile(temporary.resolve("results"));
    ProcessBuilder builder = jvm(check, seed, temporary, output);
    Duration timeout = selection.tier().equals(Tier.GATE) ? GATE_TIMEOUT : TIMEOUT;
    int code = LoggedCommand.run(builder, log(check), timeout);

    List<String> results = new ArrayList<>(Files.readAllLines(output));
    if (code != 0 || results.isEmpty()) {
      results.add(Outcome.FAILED + ": the JVM exited with " + code + " before its tests ended");
    }
    Outcome outcome = Outcome.of(results, Duration.ofNanos(System.nanoTime() - startNanos));
    if (outcome.failed() == 0) {
      Programs.run(logs, List.of("rm", "-rf", "--one-file-system", temporary.toString()));
    }
    return outcome;
  }

  Path log(Check check) {
    return logs.resolve(check.area() + "." + check.name() + ".log");
  }

  private ProcessBuilder jvm(Check check, long seed, Path temporary, Path output)
      throws IOException {
    List<String> options = new ArrayList<>(properties);
    options.add("-D" + Seed.PROPERTY + "=" + seed);
    if (!selection.tier().equals(Tier.BENCHMARK) && !check.isCpuBound()) {
      options.add(ModuleJvm.QUICK_START);
    }
    List<String> arguments =
        List.of(
            output.toString(), selection.tier(), check.area(), selection.test(), check.className());
    return new ModuleJvm(check.module(), check.needs(), options, temporary)
        .builder(List.of(), ForkMain.class.getName(), arguments);
  }
}
