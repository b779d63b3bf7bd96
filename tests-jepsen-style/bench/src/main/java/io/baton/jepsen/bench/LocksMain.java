package io.baton.jepsen.bench;

import io.baton.jepsen.bench.systems.BatonNodes;
import io.baton.jepsen.bench.systems.RatisNodes;
import io.baton.jepsen.bench.systems.ShedLockLocks;
import io.baton.jepsen.bench.systems.ZooKeeperNodes;
import io.baton.jepsen.cluster.SchedulingDelayProbe;
import io.baton.jepsen.machine.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * The entry point of {@code scripts/bench locks}. It compares Baton with locks in a database, and
 * with the least that a lock on Ratis can cost.
 */
public final class LocksMain {
  private static final int CLIENTS = 100;
  private static final int NAMES = 10_000;
  private static final Duration WARM_UP = Duration.ofSeconds(25);
  private static final Duration CONCURRENT_DURATION = Duration.ofSeconds(15);
  private static final Duration SINGLE_CLIENT_DURATION = Duration.ofSeconds(5);

  private LocksMain() {}

  /** Prints a table row for each system as soon as it has been measured. */
  public static void main(String[] arguments) throws Exception {
    Path home = Path.of(System.getProperty("baton.home", "."));
    System.out.println(
        """
        | acquire and release | per second, 100 clients | p50 · p99, 100 clients | p50 · p99, one client |
        | --- | --- | --- | --- |\
        """);
    try (SchedulingDelayProbe delayProbe = SchedulingDelayProbe.start()) {
      measure("Baton", new BatonNodes("Baton", home));
      try (LockService locks = new ShedLockLocks()) {
        measure("ShedLock on PostgreSQL", locks);
      }
      measure("Curator's InterProcessMutex", new ZooKeeperNodes());
      measure("two writes to Ratis alone", new RatisNodes());
      System.out.printf(
          "%nThe highest scheduling delay was %.0f ms.%n", delayProbe.maxDelayMillis());
    }
    System.exit(0);
  }

  private static void measure(String name, SystemUnderTest system) throws Exception {
    try (system) {
      system.start();
      Await.until(name + " to accept writes", Duration.ofMinutes(2), system::acceptsWrites);
      try (LockService locks = system.connectLocks(CLIENTS)) {
        measure(name, locks);
      }
    }
  }

  private static void measure(String name, LockService locks) throws Exception {
    var unused = load(locks, CLIENTS, WARM_UP);
    List<Double> concurrent = load(locks, CLIENTS, CONCURRENT_DURATION);
    List<Double> singleClient = load(locks, 1, SINGLE_CLIENT_DURATION);
    System.out.printf(
        Locale.ROOT,
        "| %s | %,d | %s | %s |%n",
        name,
        concurrent.size() / CONCURRENT_DURATION.toSeconds(),
        formatQuantiles(concurrent),
        formatQuantiles(singleClient));
  }

  private static String formatQuantiles(List<Double> millis) {
    return String.format(
        Locale.ROOT,
        "%.1f · %.1f ms",
        BenchmarkResults.quantile(0.5, millis),
        BenchmarkResults.quantile(0.99, millis));
  }

  /** Runs the load, and returns the milliseconds that each acquisition and its release took. */
  private static List<Double> load(LockService locks, int clients, Duration time) throws Exception {
    return new LockLoad(clients, NAMES / clients)
        .run(locks, time).samples().stream().map(sample -> sample.latencyNanos() / 1e6).toList();
  }
}
