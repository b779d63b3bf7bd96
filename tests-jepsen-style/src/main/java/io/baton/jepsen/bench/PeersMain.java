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

/**
 * The entry point of {@code scripts/bench peers}. Benchmarks Baton, etcd and ZooKeeper in turn, and
 * prints a table of the results.
 */
public final class PeersMain {
  private static final int USAGE = 2;

  private PeersMain() {}

  /** Runs the benchmark. Prints the table after each round, because a round takes minutes. */
  public static void main(String[] arguments) throws Exception {
    PeersOptions options;
    try {
      options =
          PeersOptions.parse(
              Arrays.asList(arguments), Path.of(System.getProperty("baton.home", ".")));
    } catch (IllegalArgumentException wrong) {
      System.err.println("bench peers: " + wrong.getMessage() + " (try --help)");
      System.exit(USAGE);
      return;
    }
    BenchmarkResults figures = new BenchmarkResults();
    ThroughputSeries series = new ThroughputSeries();
    List<String> names = new ArrayList<>(options.names());
    names.removeIf(name -> !options.takesPart(name));
    try (SchedulingDelayProbe canary = SchedulingDelayProbe.start()) {
      for (String name : names) {
        try (SystemUnderTest contender = contender(name, options)) {
          BenchmarkSequence.rehearse(contender, options);
        }
      }
      for (int round = 1; round <= options.rounds(); round++) {
        BenchmarkSequence course =
            new BenchmarkSequence(
                figures, series, round == 1 ? options : options.later(), System.out::println);
        for (String name : names) {
          try (SystemUnderTest contender = contender(name, options)) {
            course.run(contender);
          }
        }
        List<String> columns = new ArrayList<>(names);
        if (names.contains("Baton")) {
          BatonWithTls.run(course, Objects.requireNonNull(options.homes().get("Baton")));
          columns.add(1, BatonWithTls.NAME);
        }
        ResultsTable table = new ResultsTable(figures, columns);
        System.out.printf(
            "%nRound %d of %d; the highest scheduling delay was %.0f ms%n%n%s",
            round, options.rounds(), canary.worstMillis(), table);
        write(options, new ResultsPage(figures, series, names, table));
      }
    }
    System.exit(0);
  }

  private static SystemUnderTest contender(String name, PeersOptions options) {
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
