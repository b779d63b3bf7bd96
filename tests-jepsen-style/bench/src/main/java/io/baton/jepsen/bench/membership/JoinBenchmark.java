package io.baton.jepsen.bench.membership;

import io.baton.jepsen.bench.BenchmarkMetric;
import io.baton.jepsen.bench.Turns;
import io.baton.jepsen.bench.uptime.ElectionService;
import java.time.Duration;
import java.util.Arrays;

/** Measures how long it takes until the last subscriber of a group has seen a join. */
public final class JoinBenchmark implements AutoCloseable {
  private static final Duration WARM_UP = Duration.ofSeconds(20);
  private static final int TURNS = 7;
  private static final int JOINS_PER_TURN = 21;

  private final Roster roster;
  private final Subscribers subscribers;

  private JoinBenchmark(ElectionService system, int clients, int count) throws Exception {
    roster = system.createRoster(clients);
    subscribers = new Subscribers(roster, count);
    long warmAt = System.nanoTime() + WARM_UP.toNanos();
    while (System.nanoTime() - warmAt < 0) {
      var _ = subscribers.visit();
    }
  }

  /** Measures subscribers that share their clients, and subscribers that do not. */
  public static void run(Turns turns) throws Exception {
    run(turns, BenchmarkMetric.JOIN_SEEN, 20, 1_000);
    run(turns, BenchmarkMetric.JOIN_SEEN_BY_CLIENTS, 200, 200);
  }

  private static void run(Turns turns, BenchmarkMetric metric, int clients, int subscribers)
      throws Exception {
    turns.run(
        TURNS,
        system -> new JoinBenchmark(system, clients, subscribers),
        (joins, results) -> results.accept(metric, joins.medianMillis()));
  }

  private double medianMillis() throws Exception {
    double[] millis = new double[JOINS_PER_TURN];
    for (int i = 0; i < millis.length; i++) {
      millis[i] = subscribers.visit();
    }
    Arrays.sort(millis);
    return millis[millis.length / 2];
  }

  @Override
  public void close() {
    roster.close();
  }
}
