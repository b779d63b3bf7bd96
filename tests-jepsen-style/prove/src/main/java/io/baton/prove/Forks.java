package io.baton.prove;

import io.baton.testing.Checkout;
import io.baton.testing.Need;
import io.baton.testing.NewerJava;
import io.baton.testing.Programs;
import io.baton.testing.Tier;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Starts the JVMs of {@link ForkMain}.
 *
 * @param properties the system properties of the tests
 * @param logs the directory for each JVM's output
 */
record Forks(Selection selection, Map<String, String> properties, Path logs) {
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
      List<String> command = java(module, Set.of(), output.getParent());
      command.addAll(
          List.of(output.toString(), selection.tier(), selection.area(), selection.test(), ""));
      if (LoggedCommand.run(builder(module, command), log, TIMEOUT) != 0) {
        throw new IllegalStateException(
            "cannot list the tests of " + module + ":\n" + Files.readString(log));
      }
      return Files.readAllLines(output).stream().map(line -> Check.parse(module, line)).toList();
    } finally {
      Files.delete(output);
      Files.deleteIfExists(log);
    }
  }

  /** Saves a JVM for each module whose classes do not even mention a tag, or the wanted class. */
  private boolean mayHaveChecks(Path module) throws IOException {
    try (Stream<Path> files = Files.walk(module.resolve("target/test-classes"))) {
      for (Path file : files.filter(path -> path.toString().endsWith(".class")).toList()) {
        if (selection.test().isEmpty()
            ? Files.readString(file, StandardCharsets.ISO_8859_1).contains("api/Tag;")
            : selection.matchesClass(file.getFileName().toString())) {
          return true;
        }
      }
      return false;
    }
  }

  /** Runs a check, in the sandbox if it needs namespaces. Its temporary files outlast a failure. */
  Outcome run(Check check) throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    Path temporary = Files.createTempDirectory("bt");
    Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString("rwxrwxrwx"));
    Path output = Files.createFile(temporary.resolve("results"));
    List<String> command = java(check.module(), check.needs(), temporary);
    command.addAll(
        List.of(
            output.toString(),
            selection.tier(),
            check.area(),
            selection.test(),
            check.className()));
    if (check.needs().contains(Need.NAMESPACES)) {
      command.add(0, Checkout.root().resolve("scripts/prove.d/sandbox.sh").toString());
    }
    // The kernel shares the CPUs between sessions, so a busy check cannot starve the other lane.
    Programs.find("setsid").ifPresent(setsid -> command.add(0, setsid.toString()));
    ProcessBuilder builder = builder(check.module(), command);
    builder.environment().put("TMPDIR", temporary.toString());
    Duration timeout = selection.tier().equals(Tier.GATE) ? GATE_TIMEOUT : TIMEOUT;
    int code = LoggedCommand.run(builder, log(check), timeout);

    List<String> results = new ArrayList<>(Files.readAllLines(output));
    if (code != 0 || results.isEmpty()) {
      results.add(Outcome.FAILED + ": the JVM exited with " + code + " before its tests ended");
    }
    Outcome outcome =
        Outcome.of(
            check.area(), check.name(), results, Duration.ofNanos(System.nanoTime() - startNanos));
    if (outcome.failed() == 0) {
      Programs.run(logs, List.of("rm", "-rf", "--one-file-system", temporary.toString()));
    }
    return outcome;
  }

  Path log(Check check) {
    return logs.resolve(check.area() + "." + check.name() + ".log");
  }

  private List<String> java(Path module, Set<Need> needs, Path temporary) throws IOException {
    Path home = Path.of(System.getProperty("java.home"));
    if (needs.contains(Need.JAVA_21)) {
      home = NewerJava.home().orElse(home);
    }
    List<String> command = new ArrayList<>(List.of(home.resolve("bin/java").toString()));
    command.addAll(List.of("-ea", "-Xmx2g", "-XX:+UseSerialGC", "-Djava.io.tmpdir=" + temporary));
    command.add("-Dbaton.home=" + Checkout.root().resolve("deploy/target/baton"));
    properties.forEach((name, value) -> command.add("-D" + name + "=" + value));
    // The runner's libraries come last, so that a module's own version of JUnit is used.
    String classPath =
        String.join(
            File.pathSeparator,
            module.resolve("target/test-classes").toString(),
            module.resolve("target/classes").toString(),
            Files.readString(module.resolve(Build.CLASS_PATH)).strip(),
            System.getProperty("java.class.path"));
    command.addAll(List.of("-cp", classPath, ForkMain.class.getName()));
    return command;
  }

  private static ProcessBuilder builder(Path module, List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(command).directory(module.toFile());
    // A developer's own cluster and credentials must stay out of the tests' reach.
    builder.environment().keySet().removeIf(name -> name.matches("BATON_.*|KUBECONFIG"));
    builder.environment().put("PATH", String.join(File.pathSeparator, Programs.searchPath()));
    return builder;
  }
}
