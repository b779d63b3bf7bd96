package io.baton.compat;

import io.baton.compat.TestResult.Status;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The tests of one module of a release. They run in their own JVM, in the release's directory. */
record Suite(
    String version,
    MavenModule released,
    MavenModule successor,
    Map<String, Path> sources,
    SuiteRules rules,
    SuiteCompiler compiler) {
  private static final int TIMEOUT_MINUTES = 45;

  /** Runs the tests, prints a report, and returns whether it has no problems. */
  boolean run(boolean withServers) throws InterruptedException {
    long start = System.nanoTime();
    List<TestResult> results = List.of();
    List<String> problems;
    try {
      List<String> classes =
          sources.keySet().stream()
              .filter(name -> name.matches(".*(Tests?|IT|Properties)"))
              .toList();
      Files.deleteIfExists(log());
      results =
          repeatFailed(
              execute(classes.stream().filter(rules::runs).toList(), withServers), withServers);
      problems = rules.problems(classes, results);
    } catch (IOException e) {
      problems = List.of(e.toString());
    }
    StringBuilder report =
        new StringBuilder(
            "%-7s %s %s: %s (%d s)"
                .formatted(
                    problems.isEmpty() ? "ok" : "FAILED",
                    version,
                    released.name(),
                    summary(results, withServers),
                    TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start)));
    problems.stream().distinct().forEach(problem -> report.append("\n          ").append(problem));
    System.out.println(
        problems.isEmpty() ? report.toString() : report + "\n          see " + log());
    return problems.isEmpty();
  }

  /**
   * Runs the classes with failures once more, because a released test's timeouts cannot be raised.
   */
  private List<TestResult> repeatFailed(List<TestResult> first, boolean withServers)
      throws IOException, InterruptedException {
    List<String> failed =
        first.stream()
            .filter(result -> result.status() == Status.FAILED && !rules.excludes(result.name()))
            .map(TestResult::testClass)
            .distinct()
            .toList();
    if (failed.isEmpty()) {
      return first;
    }
    System.out.println("again   " + version + " " + released.name() + ": " + failed);
    return Stream.concat(
            first.stream().filter(result -> !failed.contains(result.testClass())),
            execute(failed, withServers).stream())
        .toList();
  }

  private String summary(List<TestResult> results, boolean withServers) {
    Map<String, Integer> counts = new LinkedHashMap<>(Map.of("passed", 0));
    for (TestResult result : results) {
      String label =
          switch (result.status()) {
            case PASSED -> "passed";
            case FAILED -> rules.excludes(result.name()) ? "excluded" : "failed";
            case SKIPPED -> "skipped";
            case NOT_SELECTED -> withServers ? "run without --servers" : "need --servers";
          };
      counts.merge(label, 1, Integer::sum);
    }
    return counts.entrySet().stream()
        .map(each -> each.getValue() + " " + each.getKey())
        .collect(Collectors.joining(", "));
  }

  private List<TestResult> execute(List<String> classes, boolean withServers)
      throws IOException, InterruptedException {
    Path results = released.resolve("target/results.tsv");
    List<String> command = javaCommand();
    command.addAll(
        List.of(SuiteMain.class.getName(), results.toString(), String.valueOf(withServers)));
    command.addAll(classes);
    Process process =
        new ProcessBuilder(command)
            .directory(released.resolve("").toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
            .start();
    if (!process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
      throw new IOException("the tests did not end within " + TIMEOUT_MINUTES + " minutes");
    }
    if (process.exitValue() != 0) {
      throw new IOException("the tests' JVM exited with " + process.exitValue());
    }
    List<String> lines = Files.readAllLines(results);
    if (lines.isEmpty()) {
      throw new IOException("JUnit found no test");
    }
    return lines.stream().map(TestResult::parse).toList();
  }

  private List<String> javaCommand() throws IOException {
    String classPath =
        String.join(
            File.pathSeparator,
            compiler.compile(released, successor, sources).toString(),
            released.resolve("src/test/resources").toString(),
            successor.classPath(),
            System.getProperty("java.class.path"));
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home", ""), "bin", "java").toString());
    command.addAll(List.of("-ea", "-Xmx768m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-cp", classPath));
    for (String option : rules.options()) {
      command.add(
          option
              .replace("{jar}", successor.jar().toString())
              .replace("{root}", successor.root().toString()));
    }
    return command;
  }

  private Path log() {
    return released.resolve("target/tests.log");
  }
}
