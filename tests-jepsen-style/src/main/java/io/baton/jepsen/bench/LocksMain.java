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
  private static final Duration CROWDED = Duration.ofSeconds(15);
  private static final Duration ALONE = Duration.ofSeconds(5);

  private LocksMain() {}

  /** Prints a table row for each system as soon as it has been measured. */
  public static void main(String[] arguments) throws Exception {
    Path home = Path.of(System.getProperty("baton.home", "."));
    Map<String, Callable<LockService>> contenders = new LinkedHashMap<>();
    contenders.put("Baton", () -> new BatonLocks(home, CLIENTS));
    contenders.put("ShedLock on PostgreSQL", ShedLockLocks::new);
    contenders.put("Curator's InterProcessMutex", () -> new ZooKeeperLocks(CLIENTS));
    contenders.put("two writes to Ratis alone", () -> new RatisLocks(CLIENTS));
    System.out.println(
        """
        | acquire and release | per second, 100 clients | p50 · p99, 100 clients | p50 · p99, one client |
        | --- | --- | --- | --- |\
        """);
    try (SchedulingDelayProbe canary = SchedulingDelayProbe.start()) {
      for (var contender : contenders.entrySet()) {
        try (LockService locks = contender.getValue().call()) {
          measure(contender.getKey(), locks);
        }
      }
      System.out.printf("%nThe highest scheduling delay was %.0f ms.%n", canary.worstMillis());
    }
    System.exit(0);
  }

  private static void measure(String name, LockService locks) throws Exception {
    var unused = load(locks, CLIENTS, WARM_UP);
    List<Double> crowded = load(locks, CLIENTS, CROWDED);
    List<Double> alone = load(locks, 1, ALONE);
    System.out.printf(
        Locale.ROOT,
        "| %s | %,d | %s | %s |%n",
        name,
        crowded.size() / CROWDED.toSeconds(),
        spread(crowded),
        spread(alone));
  }

  private static String spread(List<Double> millis) {
    return String.format(
        Locale.ROOT,
        "%.1f · %.1f ms",
        BenchmarkResults.share(0.5, millis),
        BenchmarkResults.share(0.99, millis));
  }

  /**
   * Runs the load, and returns the milliseconds that each successful acquisition and its release
   * took.
   */
  private static List<Double> load(LockService locks, int clients, Duration time) throws Exception {
    long end = System.nanoTime() + time.toNanos();
    ExecutorService threads = Executors.newFixedThreadPool(clients);
    try {
      List<Future<List<Double>>> each =
          IntStream.range(0, clients)
              .mapToObj(client -> threads.submit(() -> work(locks, client, end)))
              .toList();
      List<Double> all = new ArrayList<>();
      for (Future<List<Double>> one : each) {
        all.addAll(one.get());
      }
      return all;
    } finally {
      threads.shutdownNow();
    }
  }

  private static List<Double> work(LockService locks, int client, long endNanos) throws Exception {
    List<Double> millis = new ArrayList<>();
    for (long begun = System.nanoTime(); begun - endNanos < 0; begun = System.nanoTime()) {
      Optional<AutoCloseable> lock =
          locks.tryLock(client, "Report_" + ThreadLocalRandom.current().nextInt(NAMES));
      if (lock.isPresent()) {
        lock.get().close();
        millis.add((System.nanoTime() - begun) / 1e6);
      }
    }
    return millis;
  }
}
