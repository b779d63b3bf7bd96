package io.baton.jepsen.bench.uptime;

import io.baton.jepsen.bench.BenchmarkMetric;
import io.baton.jepsen.bench.LoadClients;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.net.FaultRepair;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** Exposes new holders to one {@link Outage}. */
public final class OutageTrial {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** A lease can still expire when the servers resume. */
  private static final Duration AFTERMATH = Duration.ofSeconds(5);

  private OutageTrial() {}

  /**
   * Runs a holder and a write without a fault. Call it for one cluster at a time: if all clusters
   * load and compile that code at once, they starve each other's holders of CPU time.
   */
  public static void warmUp(ElectionService system) throws InterruptedException {
    try (StopWatch watch = new StopWatch(system.startHolder(Outage.USUAL_TTL_MILLIS));
        LoadClients writer = system.connect(1, TIMEOUT)) {
      awaitActive(List.of(watch));
      var _ = writer.write(0).join();
    }
  }

  /** Reports the seconds for which each holder was stopped, during the outage and after it. */
  public static void run(
      ElectionService system, Outage outage, BiConsumer<BenchmarkMetric, Double> results)
      throws InterruptedException {
    Map<BenchmarkMetric, StopWatch> watches = new EnumMap<>(BenchmarkMetric.class);
    try {
      for (Map.Entry<BenchmarkMetric, Integer> ttl : outage.ttlMillis(system).entrySet()) {
        watches.put(ttl.getKey(), new StopWatch(system.startHolder(ttl.getValue())));
      }
      awaitActive(watches.values());
      // The outage begins anywhere between two renewals.
      TimeUnit.MILLISECONDS.sleep(ThreadLocalRandom.current().nextInt(1_000, 3_000));
      watches.values().forEach(StopWatch::reset);
      FaultRepair repair = outage.inject(system);
      try {
        TimeUnit.NANOSECONDS.sleep(outage.duration().toNanos());
      } finally {
        repair.repair();
      }
      TimeUnit.NANOSECONDS.sleep(AFTERMATH.toNanos());
      awaitActive(watches.values());
      watches.forEach((metric, watch) -> results.accept(metric, watch.stoppedSeconds()));
    } finally {
      watches.values().forEach(StopWatch::close);
    }
  }

  private static void awaitActive(Collection<StopWatch> watches) throws InterruptedException {
    Await.until(
        "the holders to be active", TIMEOUT, () -> watches.stream().allMatch(StopWatch::isActive));
  }
}
