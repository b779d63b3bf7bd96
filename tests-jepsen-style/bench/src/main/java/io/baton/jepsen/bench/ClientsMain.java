package io.baton.jepsen.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs {@code scripts/bench clients}, and prints the medians and ranges of three rounds. The
 * arguments are the directory that the script has prepared, and the names of the builds in it.
 */
public final class ClientsMain {
  private static final int ROUNDS = 3;

  private ClientsMain() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    List<String> builds = List.of(arguments).subList(1, arguments.length);
    Map<String, List<Double>> rows = new LinkedHashMap<>();
    for (int round = 1; round <= ROUNDS; round++) {
      System.err.println("Round " + round + " of " + ROUNDS + " ...");
      new ClientsRound(Path.of(arguments[0]), builds)
          .run()
          .forEach(
              (row, value) -> rows.computeIfAbsent(row, first -> new ArrayList<>()).add(value));
    }
    System.out.println("| measurement | median (range) |\n| --- | --- |");
    rows.forEach((row, values) -> {
      List<String> sorted = values.stream().sorted().map(ResultsTable::text).toList();
      System.out.printf(
          "| %s | %s (%s–%s) |%n",
          row, sorted.get(ROUNDS / 2), sorted.get(0), sorted.get(ROUNDS - 1));
    });
  }
}
