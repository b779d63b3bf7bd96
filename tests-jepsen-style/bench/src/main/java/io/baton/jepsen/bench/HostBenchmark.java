package io.baton.jepsen.bench;

import static io.baton.jepsen.bench.CandidateMain.Step.ELECTED;
import static io.baton.jepsen.bench.CandidateMain.Step.LOST;
import static io.baton.jepsen.bench.CandidateMain.Step.REGISTERED;
import static io.baton.jepsen.bench.CandidateMain.Step.STARTED;

import io.baton.jepsen.bench.systems.BatonNodes;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.proto.v1.GroupSpec;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Measures how long it takes until the last of 1,000 roles has moved from one process to another.
 * Fails if a process loses a role before the measured event.
 */
final class HostBenchmark {
  static final int ELECTIONS = 1_000;
  static final int TTL_MILLIS = 10_000;

  /** Lets the watches of a standby, and a crash witness, get ready. */
  private static final Duration SETTLING_TIME = Duration.ofSeconds(3);

  private final SystemUnderTest system;
  private final BiConsumer<BenchmarkMetric, Double> results;

  HostBenchmark(SystemUnderTest system, BiConsumer<BenchmarkMetric, Double> results) {
    this.system = system;
    this.results = results;
  }

  /** Something that happens to the active process. */
  interface Event {
    /** Returns the {@link System#nanoTime} at which it began. */
    long begin() throws InterruptedException;
  }

  /** Passes the roles along a chain of processes, each time after another failure. */
  void runWithOneSession() throws InterruptedException {
    if (system instanceof BatonNodes baton) {
      GroupSpec defaults = GroupSpec.newBuilder().setTtlMillis(TTL_MILLIS).build();
      try (CandidateProcess only = start(baton.createGroups(ELECTIONS, defaults))) {
        recordStart(BenchmarkMetric.HOST_START_GATHERING, only);
        only.resignAndExit();
      }
    }
    Candidacy candidacy = system.createElections(ELECTIONS, TTL_MILLIS);
    try (CandidateProcess first = start(candidacy)) {
      recordStart(BenchmarkMetric.HOST_START, first);
      try (CandidateProcess second = start(candidacy.withWitness())) {
        move(BenchmarkMetric.HOST_LOST, first, second, now(first::freeze));
        try (CandidateProcess third = start(candidacy)) {
          move(BenchmarkMetric.HOST_KILLED, second, third, now(second::close));
        }
      }
    }
  }

  private void recordStart(BenchmarkMetric metric, CandidateProcess process)
      throws InterruptedException {
    results.accept(metric, (process.await(ELECTED) - process.await(STARTED)) / 1e9);
  }

  /** Loses a site that has the active member and one of the two standbys of every group. */
  void runWithASessionPerMember(boolean busy) throws InterruptedException {
    Candidacy candidacy = system.createElections(ELECTIONS, TTL_MILLIS);
    try (CandidateProcess large = start(candidacy.withSessionsPerElection(2))) {
      long unused = large.await(REGISTERED);
      try (CandidateProcess small = start(candidacy.withSessionsPerElection(1))) {
        unused = small.await(REGISTERED);
        List<ChildProcess> loops =
            Stream.generate(() -> QuietCommands.start(List.of("sh", "-c", "while :; do :; done")))
                .limit(busy ? 2 : 0)
                .toList();
        try {
          move(
              busy ? BenchmarkMetric.SITE_LOST_BUSY : BenchmarkMetric.SITE_LOST,
              large,
              small,
              now(large::freeze));
        } finally {
          loops.forEach(ChildProcess::kill9);
        }
      }
    }
  }

  static CandidateProcess start(Candidacy candidacy) {
    return new CandidateProcess(candidacy, "host-" + UUID.randomUUID());
  }

  private static Event now(Runnable action) {
    return () -> {
      long nanos = System.nanoTime();
      action.run();
      return nanos;
    };
  }

  void move(BenchmarkMetric metric, CandidateProcess from, CandidateProcess to, Event event)
      throws InterruptedException {
    var _ = to.await(REGISTERED);
    TimeUnit.NANOSECONDS.sleep(SETTLING_TIME.toNanos());
    if (from.hasTaken(LOST)) {
      throw new IllegalStateException(system.name() + " has lost a role before: " + metric.title);
    }
    long startNanos = event.begin();
    results.accept(metric, (to.await(ELECTED) - startNanos) / 1e9);
  }
}
