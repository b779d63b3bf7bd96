package io.baton.simulation.model;

import io.baton.testing.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs Spin on a copy of the model, because Spin writes its files beside the sources. */
final class Spin {
  private static final String MAIN = "baton.pml";
  private static final int MAX_MEGABYTES = 8_000;

  /** The model's only assertion. Spin reports an index out of bounds as another assertion. */
  private static final String FOUND = "assertion violated 0 ";

  private static final Pattern STATES = Pattern.compile("(\\S+) states, stored");
  private static final Pattern SECONDS = Pattern.compile("elapsed time (\\S+) seconds");

  private final Path directory;
  private final List<String> macros;

  /** The size of a search that has visited every reachable state. */
  record Search(long states, double seconds) {}

  /**
   * Copies the model into an empty directory.
   *
   * @param macros the preprocessor's definitions, each as NAME or NAME=VALUE
   */
  Spin(ModelSources model, Path directory, List<String> macros) throws IOException {
    this.directory = directory;
    this.macros = macros;
    for (Path file : model.files()) {
      Files.copy(file, directory.resolve(file.getFileName()));
    }
  }

  /**
   * Visits every reachable state.
   *
   * @throws AssertionError if the monitor finds its state, or the search is incomplete
   */
  Search searchAll(int maxDepth) {
    // -b makes it an error to reach the depth limit.
    String output = verify(List.of("-O2"), List.of("-b", "-m" + maxDepth, "-w24"));
    if (output.contains(FOUND)) {
      throw new AssertionError(
          macros + " has a counterexample:\n" + String.join("\n", findShortestPath()));
    }
    if (!output.contains("errors: 0\n") || output.contains("Search not completed")) {
      throw new AssertionError("the search of " + macros + " is incomplete:\n" + output);
    }
    return new Search((long) number(STATES, output), number(SECONDS, output));
  }

  /**
   * Returns the steps of a shortest path to the state that the monitor looks for.
   *
   * @throws AssertionError if the search finds none
   */
  List<String> findShortestPath() {
    // These searches are so short that optimizing would take longer than it saves.
    String output = verify(List.of("-O0", "-DBFS"), List.of("-w20"));
    if (!output.contains(FOUND)) {
      throw new AssertionError("the search of " + macros + " found nothing:\n" + output);
    }
    return spin("-t", "-T")
        .lines()
        .dropWhile(line -> line.startsWith("spin: warning")) // if the files have the same time
        .takeWhile(line -> !line.startsWith("spin:"))
        .toList();
  }

  /** Prints a numbered path, for the test's log. */
  static void print(String title, List<String> steps) {
    System.out.println(title);
    for (int i = 0; i < steps.size(); i++) {
      System.out.printf("%4d. %s%n", i + 1, steps.get(i));
    }
    System.out.println();
  }

  private String verify(List<String> compilerOptions, List<String> searchOptions) {
    spin("-a");
    // Every step uses global variables, so partial order reduction would save nothing.
    run(
        Programs.get("gcc"),
        compilerOptions,
        List.of("-w", "-DSAFETY", "-DNOREDUCE", "-DMEMLIM=" + MAX_MEGABYTES, "-o", "pan", "pan.c"));
    return run(directory.resolve("pan"), searchOptions, List.of("-n"));
  }

  private String spin(String... options) {
    List<String> arguments = new ArrayList<>(List.of(options));
    arguments.add(MAIN);
    return run(Programs.get("spin"), macros.stream().map(each -> "-D" + each).toList(), arguments);
  }

  private String run(Path program, List<String> options, List<String> arguments) {
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(options);
    command.addAll(arguments);
    return Programs.run(directory, command);
  }

  private static double number(Pattern pattern, String output) {
    Matcher matcher = pattern.matcher(output);
    if (!matcher.find()) {
      throw new AssertionError("Spin's output does not match " + pattern + ":\n" + output);
    }
    return Double.parseDouble(matcher.group(1));
  }
}
