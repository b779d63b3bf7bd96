package io.baton.jepsen.bench;

import io.baton.jepsen.cluster.Await;
import io.baton.jepsen.cluster.ProcessSuspension;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * Measures the write pause and the lost sessions when the leader is killed or frozen, and the
 * failover time when the elected candidate is killed.
 */
final class FailoverBenchmark {
  private static final int CLIENTS = 16;
  private static final int MEMBERS = 200;

  /** Longer than a candidate needs to start. */
  private static final Duration JOINING = Duration.ofSeconds(5);

  /** The time that a client waits for a response before it tries another node. */
  private static final Duration ATTEMPT = Duration.ofMillis(500);

  private static final Duration BEFORE = Duration.ofSeconds(2);
  private static final Duration LOAD = Duration.ofSeconds(8);
  private static final Duration RECOVERY = Duration.ofMinutes(1);

  private final SystemUnderTest contender;
  private final PeersOptions options;
  private final BiConsumer<BenchmarkMetric, Double> figures;

  FailoverBenchmark(
      SystemUnderTest contender,
      PeersOptions options,
      BiConsumer<BenchmarkMetric, Double> figures) {
    this.contender = contender;
    this.options = options;
    this.figures = figures;
  }

  void run() throws InterruptedException {
    if (contender.grants()) {
      failOver();
    }
    try (IdleMembers members = contender.join(MEMBERS)) {
      int killed = contender.leader();
      figures.accept(BenchmarkMetric.PAUSE_KILLED, pauseSeconds(() -> contender.kill(killed)));
      contender.start();
      Await.until("the killed node to serve again", RECOVERY, () -> contender.serves(killed));

      int frozen = contender.leader();
      CompletableFuture<ProcessSuspension> hold = new CompletableFuture<>();
      figures.accept(
          BenchmarkMetric.PAUSE_FROZEN, pauseSeconds(() -> hold.complete(contender.hold(frozen))));
      hold.join().release();
      Await.until("the frozen node to serve again", RECOVERY, () -> contender.serves(frozen));
      if (contender.grants()) {
        figures.accept(BenchmarkMetric.LOST, (double) members.lost());
      }
    }
  }

  private void failOver() throws InterruptedException {
    List<String> role = contender.role();
    CandidateProcess active = new CandidateProcess(role, "c0");
    long unused = active.awaitRole();
    for (int i = 1; i <= options.failovers(); i++) {
      CandidateProcess next = new CandidateProcess(role, "c" + i);
      TimeUnit.NANOSECONDS.sleep(JOINING.toNanos());
      long begun = System.nanoTime();
      active.kill();
      active = next;
      figures.accept(BenchmarkMetric.FAILOVER, (active.awaitRole() - begun) / 1e9);
    }
    active.kill();
  }

  /**
   * Injects the outage under load, and returns the longest time in which no client received a
   * response.
   */
  private double pauseSeconds(Runnable outage) throws InterruptedException {
    try (LoadClients clients = contender.connect(CLIENTS, ATTEMPT)) {
      CompletableFuture<Void> struck =
          CompletableFuture.runAsync(
              outage, CompletableFuture.delayedExecutor(BEFORE.toMillis(), TimeUnit.MILLISECONDS));
      double pause = ClosedLoopLoad.run(clients::write, CLIENTS, LOAD).longestPauseSeconds();
      struck.join();
      return pause;
    }
  }
}
