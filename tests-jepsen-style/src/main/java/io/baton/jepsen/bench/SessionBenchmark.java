package io.baton.jepsen.bench;

import io.baton.jepsen.cluster.Await;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * Measures the cost of many idle sessions, whether the system keeps all of them alive, and how long
 * it takes to expire them.
 */
final class SessionBenchmark {
  private static final int MANY = 5_000;
  private static final int MOST = 20_000;

  /** The number of TTLs for which the sessions are kept alive. */
  private static final int HELD = 5;

  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final SystemUnderTest contender;
  private final PeersOptions options;
  private final BiConsumer<BenchmarkMetric, Double> figures;

  SessionBenchmark(
      SystemUnderTest contender,
      PeersOptions options,
      BiConsumer<BenchmarkMetric, Double> figures) {
    this.contender = contender;
    this.options = options;
    this.figures = figures;
  }

  void run() throws InterruptedException {
    try (SessionSet crowd = contender.crowd(MANY)) {
      try (SessionRenewer renewals = new SessionRenewer(crowd)) {
        BulkJoin.all(crowd);
        IdleBenchmark.Used used = IdleBenchmark.of(contender, options.rest());
        renewals.check();
        figures.accept(BenchmarkMetric.IDLE_CPU_5000, used.cpuSeconds());
        figures.accept(BenchmarkMetric.IDLE_MEMORY_5000, used.megabytes());
      }
      figures.accept(
          BenchmarkMetric.KEEPALIVES,
          ClosedLoopLoad.run(crowd::renew, crowd.size(), options.time()).perSecond());
      if (contender.grants()) {
        figures.accept(BenchmarkMetric.EXPIRY, expirySeconds(crowd));
      }
    }
    if (options.large() && contender.grants() && contender.holds(MOST)) {
      try (SessionSet crowd = contender.crowd(MOST)) {
        try (SessionRenewer renewals = new SessionRenewer(crowd)) {
          BulkJoin.all(crowd);
          TimeUnit.MILLISECONDS.sleep(HELD * crowd.ttlMillis());
          renewals.check();
          figures.accept(BenchmarkMetric.LOST_OF_MOST, (double) (crowd.size() - crowd.left()));
        }
        double unused = expirySeconds(crowd);
      }
    }
  }

  /**
   * Returns how long after the TTL the last session expires, if all sessions stop renewing at once.
   */
  private static double expirySeconds(SessionSet crowd) throws InterruptedException {
    long silent = System.nanoTime();
    Await.until("all sessions to expire", PATIENCE, () -> left(crowd) == 0);
    return (System.nanoTime() - silent) / 1e9 - crowd.ttlMillis() / 1e3;
  }

  private static int left(SessionSet crowd) {
    try {
      return crowd.left();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
