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
    boolean complete = true;
    try (SchedulingDelayProbe delayProbe = SchedulingDelayProbe.start()) {
      for (String name : names) {
        try (SystemUnderTest system = system(name, options)) {
          system.printVersion();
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
          complete &= attempt(name, () -> measure(sequence, name, options));
        }
        List<String> columns = new ArrayList<>(names);
        if (names.contains("Baton")) {
          Path home = Objects.requireNonNull(options.homes().get("Baton"));
          complete &= attempt(BatonWithTls.NAME, () -> BatonWithTls.run(sequence, home));
          columns.add(1, BatonWithTls.NAME);
        }
        ResultsTable table = new ResultsTable(results, columns);
        System.out.printf(
            "%nRound %d of %d; the highest scheduling delay was %.0f ms%n%n%s",
            round, options.rounds(), delayProbe.maxDelayMillis(), table);
        write(options, new ResultsPage(results, series, columns, table));
        Path file = options.results();
        if (file != null && complete && round == options.rounds()) {
          List<String> shown = columns.stream().filter(options::isPublished).toList();
          ResultsFile.update(file, "coordinators", results, shown, 0.5);
        }
      }
    }
    if (!complete) {
      System.err.println("bench peers: some results are missing; see the errors above");
    }
    System.exit(complete ? 0 : 1);
  }

  private static void measure(BenchmarkSequence sequence, String name, PeersOptions options)
      throws InterruptedException {
    try (SystemUnderTest system = system(name, options)) {
      sequence.runFresh(system);
    }
    try (SystemUnderTest system = system(name, options)) {
      sequence.run(system);
    }
  }

  private interface Measurement {
    void run() throws InterruptedException;
  }

  /** Returns false if the measurement fails, so that the other systems and rounds still run. */
  private static boolean attempt(String name, Measurement measurement) throws InterruptedException {
    try {
      measurement.run();
      return true;
    } catch (RuntimeException | AssertionError e) {
      System.err.println(name + " failed; skipping the rest of its round");
      e.printStackTrace(System.err);
      return false;
    }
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
