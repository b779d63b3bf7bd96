package io.baton.jepsen.bench;

import io.baton.jepsen.bench.systems.ShedLockLocks;
import io.baton.jepsen.bench.uptime.ElectionService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;

/** Measures locks, handovers and single writes. The systems take {@link Turns} every second. */
final class TurnBenchmark {
  private static final Duration TURN = Duration.ofSeconds(1);
  private static final int TURNS = 11;
  private static final LockLoad UNCONTENDED = new LockLoad(1, 1);
  private static final LockLoad CONTENDED = new LockLoad(4, 0);
  private static final LockLoad MANY = new LockLoad(128, 8);

  /** Lets the former holder become a candidate again. etcd takes up a new watch every 100 ms. */
  private static final long HANDOVER_PAUSE_MILLIS = 120;

  private static final long WARM_UP_PAUSE_MILLIS = 5;

  private final List<ElectionService> systems;
  private final BenchmarkResults results;

  TurnBenchmark(List<ElectionService> systems, BenchmarkResults results) {
    this.systems = systems;
    this.results = results;
  }

  /**
   * Measures the locks.
   *
   * @param warmUp the load on each system beforehand, which ZooKeeper's JIT compiler needs
   * @param withShedLock whether to add ShedLock, which has no queue and so no contended lock
   */
  void runLocks(Duration warmUp, boolean withShedLock) throws Exception {
    Map<String, LockService> services = new LinkedHashMap<>();
    try {
      for (ElectionService system : systems) {
        LockService locks = system.connectLocks(MANY.clients());
        services.put(system.name(), locks);
        var unused = MANY.run(locks, warmUp.dividedBy(2));
        unused = CONTENDED.run(locks, warmUp.dividedBy(2));
      }
      measure(BenchmarkMetric.LOCK_CONTENDED, services, CONTENDED, Latencies::perSecond);
      if (withShedLock) {
        LockService locks = new ShedLockLocks();
        services.put(ShedLockLocks.NAME, locks);
        var _ = MANY.run(locks, warmUp);
      }
      measure(BenchmarkMetric.LOCK, services, UNCONTENDED, Latencies::medianMillis);
      measure(BenchmarkMetric.LOCKS_1024, services, MANY, Latencies::perSecond);
    } finally {
      services.values().forEach(LockService::close);
    }
  }

  private void measure(
      BenchmarkMetric metric,
      Map<String, LockService> services,
      LockLoad load,
      ToDoubleFunction<Latencies> value)
      throws Exception {
    for (int turn = 0; turn < TURNS; turn++) {
      for (Map.Entry<String, LockService> each : services.entrySet()) {
        results.add(metric, each.getKey(), value.applyAsDouble(load.run(each.getValue(), TURN)));
      }
    }
  }

  /** Measures the handovers, after each system has made them for the time of the warm-up. */
  void runHandovers(Duration warmUp) throws Exception {
    new Turns(systems, results)
        .run(
            TURNS,
            system -> {
              ElectionPair pair = system.startElectionPair();
              var _ = handoverMillis(pair, warmUp, WARM_UP_PAUSE_MILLIS);
              return pair;
            },
            (pair, recorder) ->
                recorder.accept(
                    BenchmarkMetric.HANDOVER_IN_TURNS,
                    handoverMillis(pair, TURN, HANDOVER_PAUSE_MILLIS)));
  }

  /** Measures the writes of one client, after it has written for the time of the warm-up. */
  void runWrites(Duration warmUp) throws Exception {
    new Turns(systems, results)
        .run(
            2 * TURNS - 1,
            system -> {
              LoadClients client = system.connect(1, Duration.ofSeconds(30));
              var _ = ClosedLoopLoad.run(client::write, 1, warmUp);
              return client;
            },
            (client, recorder) ->
                recorder.accept(
                    BenchmarkMetric.COMMAND_IN_TURNS,
                    ClosedLoopLoad.run(client::write, 1, TURN).medianMillis()));
  }

  private static double handoverMillis(ElectionPair pair, Duration time, long pauseMillis)
      throws InterruptedException {
    List<Double> millis = new ArrayList<>();
    for (long start = System.nanoTime(); System.nanoTime() - start < time.toNanos(); ) {
      TimeUnit.MILLISECONDS.sleep(pauseMillis);
      millis.add(pair.handOver() / 1e6);
    }
    return BenchmarkResults.quantile(0.5, millis);
  }
}
