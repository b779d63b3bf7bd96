package io.baton.jepsen.bench;

import io.baton.jepsen.bench.uptime.DelayedSyncs;
import io.baton.jepsen.bench.uptime.Outage;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ProcessSuspension;
import io.baton.jepsen.net.FaultRepair;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * Measures the write pause and the lost sessions when the leader is killed or frozen, and the
 * failover time when the elected candidate is killed.
 */
final class FailoverBenchmark {
  private static final int CLIENTS = 16;
  static final int MEMBERS = 200;

  /** The time that a client waits for a response before it tries another node. */
  private static final Duration ATTEMPT_TIMEOUT = Duration.ofMillis(500);

  private static final Duration OUTAGE_DELAY = Duration.ofSeconds(2);
  private static final Duration LOAD_DURATION = Duration.ofSeconds(3);
  private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(1);

  private final SystemUnderTest system;
  private final PeersOptions options;
  private final BiConsumer<BenchmarkMetric, Double> results;

  FailoverBenchmark(
      SystemUnderTest system, PeersOptions options, BiConsumer<BenchmarkMetric, Double> results) {
    this.system = system;
    this.options = options;
    this.results = results;
  }

  void run() throws InterruptedException {
    if (system.hasFailover()) {
      kill(CrashedHolders.atShortestTtl(system));
      kill(CrashedHolders.atDefaultTtl(system));
    }
    try (IdleMembers members = system.join(MEMBERS)) {
      var _ = killedLeaderPauseSeconds(system); // UsersMain measures this pause in turns
      results.accept(BenchmarkMetric.PAUSE_FROZEN, frozenLeaderPauseSeconds());
      if (system.hasFailover()) {
        results.accept(BenchmarkMetric.LOST, (double) members.lostSessions());
      }
    }
  }

  private void kill(CrashedHolders holders) throws InterruptedException {
    try (holders) {
      for (int i = 0; i < options.failovers(); i++) {
        holders.kill(results);
      }
    }
  }

  /** Kills the leader, and starts it again once the pause has been measured. */
  static double killedLeaderPauseSeconds(SystemUnderTest system) throws InterruptedException {
    int killed = system.leader();
    double seconds = pauseSeconds(system, () -> system.kill(killed));
    system.start();
    Await.until("the killed node to serve again", RECOVERY_TIMEOUT, () -> system.isServing(killed));
    return seconds;
  }

  private double frozenLeaderPauseSeconds() throws InterruptedException {
    int frozen = system.leader();
    CompletableFuture<ProcessSuspension> suspension = new CompletableFuture<>();
    double seconds = pauseSeconds(system, () -> suspension.complete(system.freeze(frozen)));
    suspension.join().release();
    Await.until("the frozen node to serve again", RECOVERY_TIMEOUT, () -> system.isServing(frozen));
    return seconds;
  }

  /** Returns the time from the loss of the holder's machine until the standby is active. */
  static double lostMachineSeconds(SystemUnderTest system, int ttlMillis, boolean slowDisks)
      throws InterruptedException {
    Candidacy candidacy = system.createElections(1, ttlMillis);
    try (CandidateProcess holder = new CandidateProcess(candidacy, "holder")) {
      long unused = holder.await(CandidateMain.Step.ELECTED);
      try (CandidateProcess standby = new CandidateProcess(candidacy, "standby")) {
        unused = standby.await(CandidateMain.Step.REGISTERED);
        FaultRepair disks =
            slowDisks ? DelayedSyncs.inject(system, system.pids(), Outage.SLOW_SYNC) : () -> {};
        try {
          // The machine is lost anywhere between two renewals.
          TimeUnit.MILLISECONDS.sleep(
              (slowDisks ? ttlMillis : 500L) + ThreadLocalRandom.current().nextInt(ttlMillis / 2));
          if (holder.hasTaken(CandidateMain.Step.LOST)
              || standby.hasTaken(CandidateMain.Step.ELECTED)) {
            throw new IllegalStateException("the holder lost its role while it was healthy");
          }
          holder.freeze();
          long lostNanos = System.nanoTime();
          return (standby.await(CandidateMain.Step.ELECTED) - lostNanos) / 1e9;
        } finally {
          disks.repair();
        }
      }
    }
  }

  /**
   * Injects the outage under load, and returns the longest time in which no client received a
   * response.
   */
  private static double pauseSeconds(SystemUnderTest system, Runnable outage)
      throws InterruptedException {
    try (LoadClients clients = system.connect(CLIENTS, ATTEMPT_TIMEOUT)) {
      CompletableFuture<Void> injected =
          CompletableFuture.runAsync(
              outage,
              CompletableFuture.delayedExecutor(OUTAGE_DELAY.toMillis(), TimeUnit.MILLISECONDS));
      double pause =
          ClosedLoopLoad.run(clients::write, CLIENTS, LOAD_DURATION).longestPauseSeconds();
      injected.join();
      return pause;
    }
  }
}
