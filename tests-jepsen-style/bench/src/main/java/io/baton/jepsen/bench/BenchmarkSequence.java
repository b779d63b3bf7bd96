package io.baton.jepsen.bench;

import io.baton.jepsen.machine.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Runs all benchmarks against one system: the start of an empty cluster, client workloads within
 * half a minute of that start (cold), the same workloads after a period of load (warm), idle
 * sessions, the loss of a server, and a restart after kill -9.
 *
 * <p>"Cold" refers to the servers only. The benchmark's own code is warmed up beforehand by {@link
 * #warmUp}.
 */
public final class BenchmarkSequence {
  static final int MEDIUM_CONCURRENCY = 64;
  static final int HIGH_CONCURRENCY = 256;
  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int WATCHERS = 1_000;
  private static final int MEMBERS = 200;
  private static final int REPETITIONS = 10;
  private static final long PAUSE_MILLIS = 100;
  private static final int LONG_HISTORY = 1_000_000;
  private static final int LONG_RESTARTS = 3;

  private final BenchmarkResults results;
  private final PeersOptions options;
  private final ThroughputSeries series;
  private final Consumer<String> progress;
  private int written;

  BenchmarkSequence(
      BenchmarkResults results,
      ThroughputSeries series,
      PeersOptions options,
      Consumer<String> progress) {
    this.progress = progress;
    this.results = results;
    this.series = series;
    this.options = options;
  }

  /** Warms up the benchmark's own code against a cluster whose results are discarded. */
  static void warmUp(SystemUnderTest system, PeersOptions options) throws Exception {
    BenchmarkSequence sequence =
        new BenchmarkSequence(
            new BenchmarkResults(), new ThroughputSeries(), options.withSeconds(1), value -> {});
    var _ = sequence.startSeconds(system);
    sequence.runWorkloads(system, true, MEMBERS);
    system.join(MEMBERS).close();
    try (SessionSet sessions = system.createSessions(MEMBERS);
        SessionRenewer renewer = new SessionRenewer(sessions)) {
      BulkJoin.joinAll(sessions);
      TimeUnit.SECONDS.sleep(1);
      renewer.checkNoStall();
    }
  }

  /** Measures the startup time, and the client workloads on cold and on warm servers. */
  public void runLoads(SystemUnderTest system) throws InterruptedException {
    String name = system.name();
    written = 0;
    recordResult(BenchmarkMetric.START, name, startSeconds(system));
    runWorkloads(system, true, WATCHERS);
    try (LoadClients clients = system.connect(MEDIUM_CONCURRENCY, TIMEOUT)) {
      series.add(name, write(clients, MEDIUM_CONCURRENCY, options.warmUp()));
    }
    runWorkloads(system, false, WATCHERS);
  }

  /** Measures joins and memory on a cluster that serves nothing else. */
  void runFresh(SystemUnderTest system) throws InterruptedException {
    var _ = startSeconds(system);
    long startNanos = System.nanoTime();
    try (IdleMembers members = system.join(MEMBERS)) {
      recordResult(BenchmarkMetric.JOINS_COLD, system.name(), joinsPerSecond(members, startNanos));
      recordResult(
          BenchmarkMetric.FRESH_MEMORY_200,
          system.name(),
          IdleBenchmark.measure(system, options.idleTime()).megabytes());
    }
  }

  private static double joinsPerSecond(IdleMembers members, long startNanos) {
    return MEMBERS * 1e9 / (System.nanoTime() - startNanos - members.setupNanos());
  }

  void run(SystemUnderTest system) throws InterruptedException {
    String name = system.name();
    runLoads(system);
    measureIdle(system);
    new FailoverBenchmark(system, options, (metric, value) -> recordResult(metric, name, value))
        .run();
    new SessionBenchmark(system, options, (metric, value) -> recordResult(metric, name, value))
        .run();
    restart(system);
    system.measureSpecificMetrics((metric, value) -> recordResult(metric, name, value));
  }

  /** Records a result and prints it immediately, because a round takes minutes. */
  void recordResult(BenchmarkMetric metric, String system, double value) {
    results.add(metric, system, value);
    progress.accept(
        "%s: %s %s, %s".formatted(system, ResultsTable.text(value), metric.unit, metric.title));
  }

  private double startSeconds(SystemUnderTest system) throws InterruptedException {
    long startNanos = System.nanoTime();
    system.start();
    Await.until(system.name() + "'s first write", START_TIMEOUT, system::acceptsWrites);
    return (System.nanoTime() - startNanos) / 1e9;
  }

  private Latencies write(LoadClients clients, int outstanding, Duration time)
      throws InterruptedException {
    Latencies latencies = ClosedLoopLoad.run(clients::write, outstanding, time);
    written += latencies.samples().size();
    return latencies;
  }

  /**
   * Runs the client workloads. The infrequent operations run first, because they are also the first
   * that a real cluster serves.
   */
  private void runWorkloads(SystemUnderTest system, boolean cold, int watchers)
      throws InterruptedException {
    String name = system.name();
    recordResult(
        cold ? BenchmarkMetric.HANDOVER_COLD : BenchmarkMetric.HANDOVER,
        name,
        handoverMillis(system));
    recordResult(
        cold ? BenchmarkMetric.EVENT_COLD : BenchmarkMetric.EVENT,
        name,
        eventMillis(system, watchers));
    try (LoadClients clients = system.connect(HIGH_CONCURRENCY, TIMEOUT)) {
      recordResult(
          cold ? BenchmarkMetric.COMMAND_COLD : BenchmarkMetric.COMMAND,
          name,
          write(clients, 1, options.time()).medianMillis());
      recordResult(
          cold ? BenchmarkMetric.COMMANDS_64_COLD : BenchmarkMetric.COMMANDS_64,
          name,
          write(clients, MEDIUM_CONCURRENCY, options.time()).perSecond());
      recordResult(
          cold ? BenchmarkMetric.COMMANDS_256_COLD : BenchmarkMetric.COMMANDS_256,
          name,
          write(clients, HIGH_CONCURRENCY, options.time()).perSecond());
      recordResult(
          cold ? BenchmarkMetric.READS_COLD : BenchmarkMetric.READS,
          name,
          ClosedLoopLoad.run(clients::read, HIGH_CONCURRENCY, options.time()).perSecond());
    }
  }

  private static double handoverMillis(SystemUnderTest system) throws InterruptedException {
    try (ElectionPair election = system.startElectionPair()) {
      List<Double> millis = new ArrayList<>();
      for (int i = 0; i < REPETITIONS; i++) {
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        millis.add(election.handOver() / 1e6);
      }
      return BenchmarkResults.quantile(0.5, millis);
    }
  }

  private static double eventMillis(SystemUnderTest system, int watchers)
      throws InterruptedException {
    try (WatcherSet watcherSet = system.connectWatchers(watchers)) {
      List<Double> millis = new ArrayList<>();
      for (int i = 0; i < REPETITIONS; i++) {
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        watcherSet.change().forEach(nanos -> millis.add(nanos / 1e6));
      }
      return BenchmarkResults.quantile(0.99, millis);
    }
  }

  private void measureIdle(SystemUnderTest system) throws InterruptedException {
    String name = system.name();
    IdleBenchmark.Usage withoutClients = IdleBenchmark.measure(system, options.idleTime());
    recordResult(BenchmarkMetric.IDLE_CPU, name, withoutClients.cpuSeconds());
    recordResult(BenchmarkMetric.IDLE_MEMORY, name, withoutClients.megabytes());
    long startNanos = System.nanoTime();
    try (IdleMembers members = system.join(MEMBERS)) {
      recordResult(BenchmarkMetric.JOINS, name, joinsPerSecond(members, startNanos));
      IdleBenchmark.Usage used = IdleBenchmark.measure(system, options.idleTime());
      recordResult(BenchmarkMetric.IDLE_CPU_200, name, used.cpuSeconds());
      recordResult(BenchmarkMetric.IDLE_MEMORY_200, name, used.megabytes());
      if (members.lostSessions() > 0) {
        throw new IllegalStateException(name + " lost idle members");
      }
    }
  }

  private void restart(SystemUnderTest system) throws InterruptedException {
    String name = system.name();
    system.kill();
    recordResult(BenchmarkMetric.RESTART, name, startSeconds(system));
    // Ratis alone writes one log entry per command, so a million commands would take ten minutes.
    if (options.large() && system.hasFailover()) {
      for (int i = 0; i < LONG_RESTARTS; i++) {
        restartAfterLongHistory(system);
      }
    }
  }

  /** Always writes first, so that each restart finds another amount of log after the snapshot. */
  private void restartAfterLongHistory(SystemUnderTest system) throws InterruptedException {
    Await.until(
        "all nodes to serve",
        START_TIMEOUT,
        () -> IntStream.range(0, ServerProcesses.COUNT).allMatch(system::isServing));
    try (LoadClients clients = system.connect(HIGH_CONCURRENCY, TIMEOUT)) {
      do {
        var _ = write(clients, HIGH_CONCURRENCY, options.time());
      } while (written < LONG_HISTORY);
    }
    system.kill();
    recordResult(BenchmarkMetric.RESTART_LONG, system.name(), startSeconds(system));
  }
}
