package io.baton.jepsen.replication;

import io.baton.jepsen.trials.TrialLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Entry point of {@code scripts/database-faults}. Each cluster runs on its own thread. */
public final class DatabaseFaultsMain {
  private final TrialLog log = new TrialLog(System.out);
  private final TrialOptions options;
  private final Testbed testbed;
  private final FaultRunner runner;

  private DatabaseFaultsMain(TrialOptions options, Path output) throws IOException {
    log.print("the seed is %d; the logs are in %s", options.seed(), output);
    this.options = options;
    this.testbed = new Testbed(Files.createDirectories(output));
    this.runner = new FaultRunner(output.resolve("results.tsv"), log);
  }

  /** Runs a trial. Arguments: {@code OUTPUT TRIAL [OPTION VALUE]...}. */
  public static void main(String[] args) throws Exception {
    TrialOptions options;
    try {
      options = TrialOptions.parse(List.of(args).subList(1, args.length));
    } catch (IllegalArgumentException e) {
      System.err.println("database-faults: " + e.getMessage() + "; see --help.");
      System.exit(2);
      return;
    }
    // Otherwise the writers would keep the JVM alive after an error.
    Thread.setDefaultUncaughtExceptionHandler(
        (thread, error) -> {
          error.printStackTrace();
          Runtime.getRuntime().halt(1);
        });
    System.exit(new DatabaseFaultsMain(options, Path.of(args[0])).run());
  }

  private int run() throws IOException, InterruptedException, ExecutionException {
    List<DatabaseCluster> clusters = new ArrayList<>();
    for (String system : options.systems()) {
      for (Configuration configuration : options.configurations()) {
        clusters.add(new DatabaseCluster(testbed, options.suite(), system, configuration));
      }
    }
    // No measurement begins while other clusters are still being built.
    inParallel(clusters, this::build);
    switch (options.trial()) {
      case "random" -> inParallel(clusters, this::runRandomFaults);
      case "stale-standby" -> {
        Fault fault =
            new Fault("stale-standby", "A stale standby returns", true, new StaleStandby(log));
        inParallel(clusters, cluster -> runner.run(cluster, fault, random(cluster)));
      }
      default -> {
        inParallel(clusters, this::runEachFault);
        if (options.faults().contains(Fault.COORDINATORS_DOWN)) {
          runOutages(clusters);
        }
        String table =
            new ComparisonTable(options.systems(), options.faults(), runner.results()).markdown();
        Files.writeString(testbed.output().resolve("table.md"), table);
        log.print("%n%s", table);
      }
    }
    clusters.forEach(DatabaseCluster::close);
    testbed.saveHistory();
    return log.finish("database-faults " + options.trial());
  }

  private void build(DatabaseCluster cluster) throws InterruptedException {
    try {
      cluster.buildIfNeeded();
    } catch (IOException | RuntimeException e) {
      log.recordViolation("%s could not be built: %s", cluster.name(), e);
      cluster.abandon(e);
    }
  }

  private void runEachFault(DatabaseCluster cluster) throws IOException, InterruptedException {
    Random random = random(cluster);
    List<Fault> faults = new ArrayList<>(options.faults());
    faults.remove(Fault.COORDINATORS_DOWN);
    for (int i = 0; i < options.repetitions(); i++) {
      // In the same order, all clusters would need the CPU at the same moments.
      Collections.shuffle(faults, random);
      for (Fault fault : faults) {
        runner.run(cluster, fault, random);
      }
    }
  }

  private void runOutages(List<DatabaseCluster> clusters)
      throws InterruptedException, ExecutionException {
    Random random = new Random(options.seed());
    for (int i = 0; i < options.repetitions(); i++) {
      inParallel(clusters, this::build);
      inParallel(clusters, cluster -> runner.run(cluster, Fault.COORDINATORS_DOWN, random));
    }
  }

  private void runRandomFaults(DatabaseCluster cluster) throws IOException, InterruptedException {
    Random random = random(cluster);
    RandomFaults faults = new RandomFaults(testbed.coordinators(), random);
    long start = System.nanoTime();
    for (int round = 1; System.nanoTime() - start < options.length().toNanos(); round++) {
      runner.run(cluster, new Fault("round-" + round, "Random faults", true, faults), random);
    }
    log.print(
        "%s: %d acknowledged commits; faults: %s",
        cluster.name(), cluster.writer().history().commits().size(), faults.summary());
  }

  /** Returns a generator that does not depend on which other clusters are selected. */
  private Random random(DatabaseCluster cluster) {
    return new Random(
        new Random(options.seed() ^ ((long) cluster.name().hashCode() << 16)).nextLong());
  }

  @FunctionalInterface
  private interface ClusterTask {
    void run(DatabaseCluster cluster) throws IOException, InterruptedException;
  }

  private static void inParallel(List<DatabaseCluster> clusters, ClusterTask task)
      throws InterruptedException, ExecutionException {
    List<Callable<DatabaseCluster>> calls = new ArrayList<>();
    for (DatabaseCluster cluster : clusters) {
      calls.add(
          () -> {
            task.run(cluster);
            return cluster;
          });
    }
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      for (Future<DatabaseCluster> result : threads.invokeAll(calls)) {
        result.get();
      }
    } finally {
      threads.shutdown();
    }
  }
}
