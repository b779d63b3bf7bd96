package io.baton.jepsen.bench;

import io.baton.jepsen.bench.systems.BatonNodes;
import io.baton.jepsen.bench.systems.BatonWithTls;
import io.baton.jepsen.bench.systems.EtcdNodes;
import io.baton.jepsen.bench.systems.RatisNodes;
import io.baton.jepsen.bench.systems.ZooKeeperNodes;
import io.baton.jepsen.cluster.SchedulingDelayProbe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.ParameterException;

/**
 * The entry point of {@code scripts/bench peers}. Benchmarks Baton, etcd and ZooKeeper in turn, and
 * prints a table of the results.
 */
public final class PeersMain {
  private static final int EXIT_USAGE = 2;

  private PeersMain() {}

  /** Runs the benchmark. Prints the table after each round, because a round takes minutes. */
  public static void main(String[] arguments) throws Exception {
    PeersOptions options;
    try {
      options =
          PeersOptions.parse(
              Arrays.asList(arguments), Path.of(System.getProperty("baton.home", ".")));
    } catch (IllegalArgumentException | ParameterException e) {
      System.err.println("bench peers: " + e.getMessage() + " (try --help)");
      System.exit(EXIT_USAGE);
      return;
    }
    BenchmarkResults results = new BenchmarkResults();
    ThroughputSeries series = new ThroughputSeries();
    List<String> names = new ArrayList<>(options.names());
    names.removeIf(name -> !options.isIncluded(name));
    try (SchedulingDelayProbe delayProbe = SchedulingDelayProbe.start()) {
      for (String name : names) {
        try (SystemUnderTest system = system(name, options)) {
          BenchmarkSequence.warmUp(system, options);
        }
      }
      for (int round = 1; round <= options.rounds(); round++) {
        BenchmarkSequence sequence =
            new BenchmarkSequence(
                results,
                series,
                round == 1 ? options : options.forLaterRounds(),
                System.out::println);
        for (String name : names) {
          try (SystemUnderTest system = system(name, options)) {
            sequence.runFresh(system);
          }
          try (SystemUnderTest system = system(name, options)) {
            sequence.run(system);
          }
        }
        List<String> columns = new ArrayList<>(names);
        if (names.contains("Baton")) {
          BatonWithTls.run(sequence, Objects.requireNonNull(options.homes().get("Baton")));
          columns.add(1, BatonWithTls.NAME);
        }
        ResultsTable table = new ResultsTable(results, columns);
        System.out.printf(
            "%nRound %d of %d; the highest scheduling delay was %.0f ms%n%n%s",
            round, options.rounds(), delayProbe.maxDelayMillis(), table);
        write(options, new ResultsPage(results, series, names, table));
      }
    }
    System.exit(0);
  }

  private static SystemUnderTest system(String name, PeersOptions options) {
    return switch (name) {
      case "etcd" -> new EtcdNodes();
      case "ZooKeeper" -> new ZooKeeperNodes();
      case RatisNodes.NAME -> new RatisNodes();
      default -> new BatonNodes(name, Objects.requireNonNull(options.homes().get(name)));
    };
  }

  private static void write(PeersOptions options, ResultsPage page) throws IOException {
    Path file = options.page();
    if (file != null) {
      Files.writeString(file, page.toString());
    }
  }
}
