package io.baton.compat;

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

/** The tests of one module of a release. They run in their own JVM, in the release's directory. */
record Suite(
    String version,
    MavenModule released,
    MavenModule successor,
    Map<String, Path> sources,
    SuiteRules rules,
    SuiteCompiler compiler) {
  private static final int TIMEOUT_MINUTES = 45;

  /** Returns the release's version and the module's directory. */
  String name() {
    return version + " " + released.name();
  }

  /**
   * Runs the tests once, prints their numbers, and returns the failures and the stale exclusions.
   *
   * @param servers the variables with the servers' addresses, or none to run the other tests
   */
  List<String> run(Map<String, String> servers) throws IOException, InterruptedException {
    List<String> classes =
        sources.keySet().stream().filter(name -> name.matches(".*(Tests?|IT|Properties)")).toList();
    List<TestResult> results = execute(classes.stream().filter(rules::runs).toList(), servers);
    System.out.println(name() + ": " + summary(results));
    return rules.problems(classes, results);
  }

  private String summary(List<TestResult> results) {
    Map<String, Integer> counts = new LinkedHashMap<>(Map.of("passed", 0));
    for (TestResult result : results) {
      String label =
          switch (result.status()) {
            case PASSED -> "passed";
            case FAILED -> rules.excludes(result.name()) ? "excluded" : "failed";
            case SKIPPED -> "skipped";
            case NOT_SELECTED -> "in the other run";
          };
      counts.merge(label, 1, Integer::sum);
    }
    return counts.entrySet().stream()
        .map(each -> each.getValue() + " " + each.getKey())
        .collect(Collectors.joining(", "));
  }

  private List<TestResult> execute(List<String> classes, Map<String, String> servers)
      throws IOException, InterruptedException {
    Path results = released.resolve("target/results.tsv");
    List<String> command = javaCommand();
    command.addAll(
        List.of(SuiteMain.class.getName(), results.toString(), String.valueOf(!servers.isEmpty())));
    command.addAll(classes);
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().putAll(servers);
    Process process =
        builder
            .directory(released.resolve("").toFile())
            .redirectErrorStream(true)
            .redirectOutput(log().toFile())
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

  /** Returns the output of the tests. */
  Path log() {
    return released.resolve("target/tests.log");
  }
}
