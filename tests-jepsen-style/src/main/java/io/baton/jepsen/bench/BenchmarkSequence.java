package io.baton.jepsen.bench;

import io.baton.jepsen.cluster.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs all benchmarks against one system: the start of an empty cluster, client workloads within
 * half a minute of that start (cold), the same workloads after a period of load (warm), idle
 * sessions, the loss of a server, and a restart after kill -9.
 *
 * <p>"Cold" refers to the servers only. The benchmark's own code is warmed up beforehand by {@link
 * #rehearse}.
 */
public final class BenchmarkSequence {
  static final int MANY = 64;
  static final int MORE = 256;
  private static final Duration START = Duration.ofMinutes(2);
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final int WATCHERS = 1_000;
  private static final int MEMBERS = 200;
  private static final int TIMES = 10;
  private static final long PAUSE_MILLIS = 100;
  private static final int LONG_HISTORY = 1_000_000;

  private final BenchmarkResults figures;
  private final PeersOptions options;
  private final ThroughputSeries series;
  private final Consumer<String> progress;
  private int written;

  BenchmarkSequence(
      BenchmarkResults figures,
      ThroughputSeries series,
      PeersOptions options,
      Consumer<String> progress) {
    this.progress = progress;
    this.figures = figures;
    this.series = series;
    this.options = options;
  }

  /** Warms up the benchmark's own code against a cluster whose results are discarded. */
  static void rehearse(SystemUnderTest contender, PeersOptions options) throws Exception {
    BenchmarkSequence course =
        new BenchmarkSequence(
            new BenchmarkResults(), new ThroughputSeries(), options.withSeconds(1), figure -> {});
    double unused = course.startSeconds(contender);
    course.ask(contender, true, MEMBERS);
    contender.join(MEMBERS).close();
    try (SessionSet crowd = contender.crowd(MEMBERS);
        SessionRenewer renewals = new SessionRenewer(crowd)) {
      BulkJoin.all(crowd);
      TimeUnit.SECONDS.sleep(1);
      renewals.check();
    }
  }

  /** Measures the startup time, and the client workloads on cold and on warm servers. */
  public void runLoads(SystemUnderTest contender) throws InterruptedException {
    String name = contender.name();
    written = 0;
    note(BenchmarkMetric.START, name, startSeconds(contender));
    ask(contender, true, WATCHERS);
    try (LoadClients clients = contender.connect(MANY, PATIENCE)) {
      series.add(name, write(clients, MANY, options.warming()));
    }
    ask(contender, false, WATCHERS);
  }

  void run(SystemUnderTest contender) throws InterruptedException {
    String name = contender.name();
    runLoads(contender);
    rest(contender);
    new FailoverBenchmark(contender, options, (row, figure) -> note(row, name, figure)).run();
    new SessionBenchmark(contender, options, (row, figure) -> note(row, name, figure)).run();
    restart(contender);
    contender.measureAlone((row, figure) -> note(row, name, figure));
  }

  /** Records a result and prints it immediately, because a round takes minutes. */
  void note(BenchmarkMetric row, String contender, double figure) {
    figures.add(row, contender, figure);
    progress.accept(
        "%s: %s %s, %s".formatted(contender, ResultsTable.text(figure), row.unit, row.title));
  }

  private double startSeconds(SystemUnderTest contender) throws InterruptedException {
    long begun = System.nanoTime();
    contender.start();
    Await.until(contender.name() + "'s first write", START, contender::takesWrites);
    return (System.nanoTime() - begun) / 1e9;
  }

  private Latencies write(LoadClients clients, int outstanding, Duration time)
      throws InterruptedException {
    Latencies latencies = ClosedLoopLoad.run(clients::write, outstanding, time);
    written += latencies.answers().size();
    return latencies;
  }

  /**
   * Runs the client workloads. The infrequent operations run first, because they are also the first
   * that a real cluster serves.
   */
  private void ask(SystemUnderTest contender, boolean cold, int watchers)
      throws InterruptedException {
    String name = contender.name();
    note(
        cold ? BenchmarkMetric.HANDOVER_COLD : BenchmarkMetric.HANDOVER,
        name,
        handoverMillis(contender));
    note(
        cold ? BenchmarkMetric.EVENT_COLD : BenchmarkMetric.EVENT,
        name,
        eventMillis(contender, watchers));
    try (LoadClients clients = contender.connect(MORE, PATIENCE)) {
      note(
          cold ? BenchmarkMetric.COMMAND_COLD : BenchmarkMetric.COMMAND,
          name,
          write(clients, 1, options.time()).medianMillis());
      note(
          cold ? BenchmarkMetric.COMMANDS_64_COLD : BenchmarkMetric.COMMANDS_64,
          name,
          write(clients, MANY, options.time()).perSecond());
      note(
          cold ? BenchmarkMetric.COMMANDS_256_COLD : BenchmarkMetric.COMMANDS_256,
          name,
          write(clients, MORE, options.time()).perSecond());
      note(
          cold ? BenchmarkMetric.READS_COLD : BenchmarkMetric.READS,
          name,
          ClosedLoopLoad.run(clients::read, MORE, options.time()).perSecond());
    }
  }

  private static double handoverMillis(SystemUnderTest contender) throws InterruptedException {
    try (ElectionPair role = contender.contest()) {
      List<Double> millis = new ArrayList<>();
      for (int i = 0; i < TIMES; i++) {
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        millis.add(role.handOver() / 1e6);
      }
      return BenchmarkResults.share(0.5, millis);
    }
  }

  private static double eventMillis(SystemUnderTest contender, int watchers)
      throws InterruptedException {
    try (WatcherSet audience = contender.gather(watchers)) {
      List<Double> millis = new ArrayList<>();
      for (int i = 0; i < TIMES; i++) {
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        audience.change().forEach(nanos -> millis.add(nanos / 1e6));
      }
      return BenchmarkResults.share(0.99, millis);
    }
  }

  private void rest(SystemUnderTest contender) throws InterruptedException {
    String name = contender.name();
    IdleBenchmark.Used alone = IdleBenchmark.of(contender, options.rest());
    note(BenchmarkMetric.IDLE_CPU, name, alone.cpuSeconds());
    note(BenchmarkMetric.IDLE_MEMORY, name, alone.megabytes());
    long begun = System.nanoTime();
    try (IdleMembers members = contender.join(MEMBERS)) {
      note(BenchmarkMetric.JOINS, name, MEMBERS / ((System.nanoTime() - begun) / 1e9));
      IdleBenchmark.Used used = IdleBenchmark.of(contender, options.rest());
      note(BenchmarkMetric.IDLE_CPU_200, name, used.cpuSeconds());
      note(BenchmarkMetric.IDLE_MEMORY_200, name, used.megabytes());
      if (members.lost() > 0) {
        throw new IllegalStateException(name + " lost idle members");
      }
    }
  }

  private void restart(SystemUnderTest contender) throws InterruptedException {
    String name = contender.name();
    contender.kill();
    note(BenchmarkMetric.RESTART, name, startSeconds(contender));
    // Ratis alone writes one log entry per command, so a million commands would take ten minutes.
    if (options.large() && contender.grants()) {
      try (LoadClients clients = contender.connect(MORE, PATIENCE)) {
        while (written < LONG_HISTORY) {
          Latencies unused = write(clients, MORE, options.time());
        }
      }
      contender.kill();
      note(BenchmarkMetric.RESTART_LONG, name, startSeconds(contender));
    }
  }
}
