package io.baton.jepsen.bench;

import io.baton.jepsen.bench.systems.BatonLocks;
import io.baton.jepsen.bench.systems.RatisLocks;
import io.baton.jepsen.bench.systems.ShedLockLocks;
import io.baton.jepsen.bench.systems.ZooKeeperLocks;
import io.baton.jepsen.cluster.SchedulingDelayProbe;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * The entry point of {@code scripts/bench locks}. Each client repeatedly acquires one of 10,000
 * locks and releases it immediately.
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
    Map<String, Callable<LockService>> systems = new LinkedHashMap<>();
    systems.put("Baton", () -> new BatonLocks(home, CLIENTS));
    systems.put("ShedLock on PostgreSQL", ShedLockLocks::new);
    systems.put("Curator's InterProcessMutex", () -> new ZooKeeperLocks(CLIENTS));
    systems.put("two writes to Ratis alone", () -> new RatisLocks(CLIENTS));
    System.out.println(
        """
        | acquire and release | per second, 100 clients | p50 · p99, 100 clients | p50 · p99, one client |
        | --- | --- | --- | --- |\
        """);
    try (SchedulingDelayProbe delayProbe = SchedulingDelayProbe.start()) {
      for (var system : systems.entrySet()) {
        try (LockService locks = system.getValue().call()) {
          measure(system.getKey(), locks);
        }
      }
      System.out.printf(
          "%nThe highest scheduling delay was %.0f ms.%n", delayProbe.maxDelayMillis());
    }
    System.exit(0);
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

  /**
   * Runs the load, and returns the milliseconds that each successful acquisition and its release
   * took.
   */
  private static List<Double> load(LockService locks, int clients, Duration time) throws Exception {
    long end = System.nanoTime() + time.toNanos();
    ExecutorService threads = Executors.newFixedThreadPool(clients);
    try {
      List<Future<List<Double>>> futures =
          IntStream.range(0, clients)
              .mapToObj(client -> threads.submit(() -> work(locks, client, end)))
              .toList();
      List<Double> all = new ArrayList<>();
      for (Future<List<Double>> future : futures) {
        all.addAll(future.get());
      }
      return all;
    } finally {
      threads.shutdownNow();
    }
  }

  private static List<Double> work(LockService locks, int client, long endNanos) throws Exception {
    List<Double> millis = new ArrayList<>();
    for (long startNanos = System.nanoTime();
        startNanos - endNanos < 0;
        startNanos = System.nanoTime()) {
      Optional<AutoCloseable> lock =
          locks.tryLock(client, "Report_" + ThreadLocalRandom.current().nextInt(NAMES));
      if (lock.isPresent()) {
        lock.get().close();
        millis.add((System.nanoTime() - startNanos) / 1e6);
      }
    }
    return millis;
  }
}
