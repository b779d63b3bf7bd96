package io.baton.jepsen.bench;

import io.baton.jepsen.machine.Await;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * Measures the cost of many idle sessions, whether the system keeps all of them alive, and how long
 * it takes to expire them.
 */
final class SessionBenchmark {
  private static final int SESSIONS = 5_000;
  private static final int LARGE_SESSIONS = 20_000;

  /** The number of TTLs for which the sessions are kept alive. */
  private static final int HOLD_TTLS = 5;

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final SystemUnderTest system;
  private final PeersOptions options;
  private final BiConsumer<BenchmarkMetric, Double> results;

  SessionBenchmark(
      SystemUnderTest system, PeersOptions options, BiConsumer<BenchmarkMetric, Double> results) {
    this.system = system;
    this.options = options;
    this.results = results;
  }

  void run() throws InterruptedException {
    try (SessionSet sessions = system.createSessions(SESSIONS)) {
      try (SessionRenewer renewer = new SessionRenewer(sessions)) {
        BulkJoin.joinAll(sessions);
        IdleBenchmark.Usage used = IdleBenchmark.measure(system, options.idleTime());
        renewer.checkNoStall();
        results.accept(BenchmarkMetric.IDLE_CPU_5000, used.cpuSeconds());
        results.accept(BenchmarkMetric.IDLE_MEMORY_5000, used.megabytes());
      }
      results.accept(
          BenchmarkMetric.KEEPALIVES,
          ClosedLoopLoad.run(sessions::renew, sessions.size(), options.time()).perSecond());
      if (system.hasFailover()) {
        results.accept(BenchmarkMetric.EXPIRY, expirySeconds(sessions));
      }
    }
    if (options.large() && system.hasFailover() && system.canHoldSessions(LARGE_SESSIONS)) {
      try (SessionSet sessions = system.createSessions(LARGE_SESSIONS)) {
        try (SessionRenewer renewer = new SessionRenewer(sessions)) {
          joinAsManyAsPossible(sessions);
          TimeUnit.MILLISECONDS.sleep(HOLD_TTLS * sessions.ttlMillis());
          renewer.checkNoStall();
          results.accept(
              BenchmarkMetric.LOST_OF_MOST, (double) (sessions.size() - sessions.remaining()));
        }
        var _ = expirySeconds(sessions);
      }
    }
  }

  /** An overloaded system may fail a join. The sessions that are then missing count as lost. */
  private void joinAsManyAsPossible(SessionSet sessions) throws InterruptedException {
    try {
      BulkJoin.joinAll(sessions);
    } catch (CompletionException e) {
      System.err.println(system.name() + ": a join failed: " + e.getCause());
    }
  }

  /**
   * Returns how long after the TTL the last session expires, if all sessions stop renewing at once.
   */
  private static double expirySeconds(SessionSet sessions) throws InterruptedException {
    long stoppedNanos = System.nanoTime();
    Await.until("all sessions to expire", TIMEOUT, () -> remaining(sessions) == 0);
    return (System.nanoTime() - stoppedNanos) / 1e9 - sessions.ttlMillis() / 1e3;
  }

  private static int remaining(SessionSet sessions) {
    try {
      return sessions.remaining();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
