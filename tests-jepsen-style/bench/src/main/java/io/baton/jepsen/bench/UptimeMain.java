package io.baton.jepsen.bench;

import io.baton.jepsen.bench.systems.BatonNodes;
import io.baton.jepsen.bench.systems.EtcdNodes;
import io.baton.jepsen.bench.systems.ZooKeeperNodes;
import io.baton.jepsen.bench.uptime.ElectionService;
import io.baton.jepsen.bench.uptime.Hang;
import io.baton.jepsen.bench.uptime.HangTrial;
import io.baton.jepsen.bench.uptime.Outage;
import io.baton.jepsen.bench.uptime.OutageTrial;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.machine.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/**
 * The entry point of {@code scripts/bench uptime}. The trials mostly wait, so several clusters run
 * side by side. Failovers come last, because they start JVMs, which would disturb the other trials.
 */
public final class UptimeMain implements Callable<Integer> {
  private static final String MACHINE_LOST = "machine-lost";
  private static final String MACHINE_LOST_SLOW = "machine-lost-slow";
  private static final List<String> FAULTS =
      Stream.of(
              Stream.of(Outage.values()).map(UptimeMain::name),
              Stream.of(Hang.values()).map(UptimeMain::name),
              Stream.of(MACHINE_LOST, MACHINE_LOST_SLOW))
          .flatMap(names -> names)
          .toList();

  private final BenchmarkResults results = new BenchmarkResults();
  private final List<ElectionService> clusters = new ArrayList<>();
  private volatile boolean complete = true;

  @Option(names = "--home")
  private Map<String, Path> otherVersions = new LinkedHashMap<>();

  @Option(names = "--only", split = ",")
  private List<String> systems = List.of("Baton", "etcd", "ZooKeeper");

  @Option(names = "--faults", split = ",")
  private List<String> faults = FAULTS;

  @Option(names = "--trials")
  private int trials = 5;

  @Option(names = "--clusters")
  private int clustersPerSystem = 2;

  @Option(names = "--results")
  private @Nullable Path resultsFile;

  private UptimeMain() {}

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new UptimeMain()).execute(arguments));
  }

  private static String name(Enum<?> fault) {
    return fault.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  @Override
  public Integer call() throws Exception {
    Map<String, Supplier<ElectionService>> factories = new LinkedHashMap<>();
    factories.put(
        "Baton", () -> BatonNodes.inGroup("Baton", ClusterPlan.of(1).home(), Outage.SERVER_GID));
    factories.put("etcd", EtcdNodes::new);
    factories.put("ZooKeeper", ZooKeeperNodes::new);
    if (!FAULTS.containsAll(faults)
        || !factories.keySet().containsAll(systems)
        || trials < 1
        || clustersPerSystem < 1) {
      System.err.printf(
          "bench: use --faults of %s, --only of %s, and positive numbers%n",
          FAULTS, factories.keySet());
      return 2;
    }
    factories.keySet().retainAll(systems);
    otherVersions.forEach((version, home) ->
        factories.put(
            "Baton " + version,
            () -> BatonNodes.inGroup("Baton " + version, home, Outage.SERVER_GID)));
    try {
      measureOutages(factories.values());
      closeSpareClusters();
      measureHangs();
      measureFailovers();
    } finally {
      clusters.forEach(ElectionService::close);
    }
    System.out.printf("%n%s", new ResultsTable(results, factories.keySet()));
    if (resultsFile != null) {
      // A median would hide two stops in five trials.
      ResultsFile.update(resultsFile, "uptime", results, systems, 1);
    }
    return complete ? 0 : 1;
  }

  private void measureOutages(Collection<Supplier<ElectionService>> factories) throws Exception {
    List<Outage> outages =
        Stream.of(Outage.values())
            .filter(outage -> faults.contains(name(outage)))
            .flatMap(outage -> Collections.nCopies(trials, outage).stream())
            .toList();
    Map<ElectionService, Queue<Outage>> work = new HashMap<>();
    for (Supplier<ElectionService> factory : factories) {
      Queue<Outage> pending = new ConcurrentLinkedQueue<>(outages);
      for (int i = 0; i < Math.min(clustersPerSystem, Math.max(1, outages.size())); i++) {
        ElectionService cluster = factory.get();
        clusters.add(cluster);
        work.put(cluster, pending);
        awaitHealthy(cluster);
        OutageTrial.warmUp(cluster);
      }
    }
    sideBySide(
        clusters,
        cluster -> {
          Queue<Outage> pending = Objects.requireNonNull(work.get(cluster));
          for (Outage next = pending.poll(); next != null; next = pending.poll()) {
            Outage outage = next;
            attempt(
                cluster,
                name(outage),
                system ->
                    OutageTrial.run(
                        system, outage, (metric, value) -> record(system, metric, value)));
          }
        });
  }

  private void closeSpareClusters() {
    Set<String> names = new HashSet<>();
    for (ElectionService cluster : List.copyOf(clusters)) {
      if (!names.add(cluster.name())) {
        clusters.remove(cluster);
        cluster.close();
      }
    }
  }

  /** A hang affects only its own election, so all trials run at once. */
  private void measureHangs() throws Exception {
    List<Hang> hangs =
        Stream.of(Hang.values())
            .filter(hang -> faults.contains(name(hang)))
            .flatMap(hang -> Collections.nCopies(trials, hang).stream())
            .toList();
    sideBySide(
        clusters,
        cluster ->
            sideBySide(
                hangs,
                hang ->
                    attempt(
                        cluster,
                        name(hang),
                        system ->
                            record(
                                system,
                                hang.metric(),
                                HangTrial.secondsWithoutWork(system, hang)))));
  }

  private void measureFailovers() throws Exception {
    for (int i = 0; i < trials && faults.contains(MACHINE_LOST); i++) {
      for (ElectionService cluster : clusters) {
        attempt(
            cluster,
            MACHINE_LOST,
            system ->
                record(
                    system,
                    BenchmarkMetric.MACHINE_LOST,
                    FailoverBenchmark.lostMachineSeconds(
                        system, system.shortestTtlMillis(), false)));
      }
    }
    sideBySide(
        clusters,
        cluster -> {
          for (int i = 0; i < trials && faults.contains(MACHINE_LOST_SLOW); i++) {
            attempt(
                cluster,
                MACHINE_LOST_SLOW,
                system ->
                    record(
                        system,
                        BenchmarkMetric.MACHINE_LOST_SLOW,
                        FailoverBenchmark.lostMachineSeconds(
                            system, Outage.USUAL_TTL_MILLIS, true)));
          }
        });
  }

  private interface Measurement<T> {
    void run(T subject) throws InterruptedException, ExecutionException;
  }

  private static <T> void sideBySide(List<T> subjects, Measurement<T> measurement)
      throws InterruptedException, ExecutionException {
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      List<Future<?>> running = new ArrayList<>();
      for (T subject : subjects) {
        running.add(
            threads.submit(() -> {
              measurement.run(subject);
              return subject;
            }));
      }
      for (Future<?> each : running) {
        each.get();
      }
    } finally {
      threads.shutdownNow();
    }
  }

  /** A trial that fails does not keep the others from running. */
  private void attempt(ElectionService cluster, String fault, Measurement<ElectionService> trial)
      throws InterruptedException, ExecutionException {
    try {
      awaitHealthy(cluster);
      trial.run(cluster);
    } catch (RuntimeException e) {
      System.err.printf(
          "%s: a trial of %s FAILED, and is not in the table: %s%n", cluster.name(), fault, e);
      complete = false;
    }
  }

  private static void awaitHealthy(ElectionService cluster) throws InterruptedException {
    synchronized (cluster) {
      cluster.printVersion();
      cluster.start();
    }
    Await.value(
        "all nodes of " + cluster.name(),
        Duration.ofMinutes(2),
        Duration.ofMillis(300),
        () ->
            Optional.of(cluster)
                .filter(nodes ->
                    IntStream.range(0, ServerProcesses.COUNT).allMatch(nodes::isServing)
                        && nodes.acceptsWrites()));
  }

  private synchronized void record(
      ElectionService cluster, BenchmarkMetric metric, double seconds) {
    results.add(metric, cluster.name(), seconds);
    System.out.printf(
        "%s %s: %s, %s (s)%n",
        Instant.now(), cluster.name(), ResultsTable.text(seconds), metric.title);
  }
}
