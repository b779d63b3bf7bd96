package io.baton.prove;

import io.baton.testing.Checkout;
import io.baton.testing.Programs;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The Maven step of a run. It compiles the tagged tests, and runs the tiers unit, verify and slow.
 */
final class Build {
  /** The file in each module that lists the dependencies of its tests. */
  static final String CLASS_PATH = "target/test-class-path";

  /** The packages whose tests form the tier unit: the code that makes decisions. */
  private static final List<String> DECISIONS =
      List.of(
          "coordinator/state",
          "coordinator/service",
          "coordinator/codec",
          "coordinator/config",
          "agent/internal/protocol",
          "cli/text",
          "cli/spec",
          "cli/timeline",
          "files");

  private static final Pattern MODULE = Pattern.compile("<module>(.*?)</module>");

  private Build() {}

  /** Runs Maven, and returns the results of the tests that it ran. */
  static Outcome run(Selection selection, boolean verify, List<String> properties, Path log)
      throws IOException, InterruptedException {
    Instant start = Instant.now();
    List<String> command = new ArrayList<>(List.of("mvn", "-B", "-ntp", "-Dstyle.color=never"));
    command.addAll(properties);
    command.addAll(arguments(selection, verify));
    ProcessBuilder maven = new ProcessBuilder(command).directory(Checkout.root().toFile());
    int code = LoggedCommand.run(maven, log, Duration.ofHours(1));
    MavenResults reports = new MavenResults();
    for (Path module : modules()) {
      reports.readSince(start, module);
    }
    List<String> results = new ArrayList<>(reports.lines());
    if (code != 0) {
      results.add(Outcome.FAILED + ": Maven exited with " + code);
    } else if (selection.isTagged()) {
      prepareClassArchive();
    }
    String name = verify ? "verify" : selection.isTagged() ? "build" : "unit";
    return Outcome.of("maven", name, results, Duration.between(start, Instant.now()))
        .withTestDurations(reports.durations());
  }

  /**
   * Builds the distribution's class archive, so that no test has to wait for it. A coordinator of
   * the build's own tests may still be building it. The tests also work without it.
   */
  private static void prepareClassArchive() throws InterruptedException {
    List<String> command = List.of("deploy/target/baton/bin/baton", "server", "--prepare");
    for (int attempt = 1; attempt <= 30; attempt++) {
      try {
        Programs.run(Checkout.root(), command);
        return;
      } catch (IllegalStateException notYet) {
        Thread.sleep(2_000);
      }
    }
  }

  private static List<String> arguments(Selection selection, boolean verify) {
    if (selection.tier().equals(Selection.UNIT)) {
      String tests =
          DECISIONS.stream()
              .map(path -> "io/baton/" + path + "/**/*Test")
              .collect(Collectors.joining(","));
      return List.of(
          "-pl=client/cli",
          "-am",
          "-Dtest=" + tests,
          "-DexcludedGroups=" + Tier.SLOW + "," + String.join(",", Selection.TAGGED_TIERS),
          "-Dtest.size=small",
          "-Dsurefire.failIfNoSpecifiedTests=false",
          "test");
    }
    List<String> arguments =
        new ArrayList<>(verify ? List.of("verify") : List.of("-DskipTests", "package"));
    if (!selection.tier().equals(Selection.VERIFY)) {
      arguments.add("-Pslow");
    }
    if (selection.isTagged()) {
      arguments.addAll(List.of("dependency:build-classpath", "-Dmdep.outputFile=" + CLASS_PATH));
    }
    return arguments;
  }

  /** Returns the directories of all modules that have compiled tests. */
  static List<Path> modules() throws IOException {
    List<Path> modules = new ArrayList<>(List.of(Checkout.root()));
    for (int i = 0; i < modules.size(); i++) {
      Path parent = modules.get(i);
      MODULE
          .matcher(Files.readString(parent.resolve("pom.xml")))
          .results()
          .forEach(match -> modules.add(parent.resolve(match.group(1))));
    }
    return modules.stream()
        .filter(one -> Files.exists(one.resolve("target/test-classes")))
        .toList();
  }
}
