package io.baton.jepsen.bench;

import static io.baton.jepsen.bench.CandidateMain.Step.ELECTED;
import static io.baton.jepsen.bench.HostBenchmark.ELECTIONS;

import io.baton.jepsen.bench.systems.BatonNodes;
import java.util.function.BiConsumer;

/** Passes 1,000 roles along a chain of new processes, by planned moves. */
final class MovingRoles implements AutoCloseable {
  static final int TURNS = 5;

  private final SystemUnderTest system;
  private final Candidacy candidacy;
  private CandidateProcess active;

  MovingRoles(SystemUnderTest system) throws InterruptedException {
    this.system = system;
    this.candidacy = system.createElections(ELECTIONS, HostBenchmark.TTL_MILLIS);
    this.active = HostBenchmark.start(candidacy);
    var _ = active.await(ELECTED);
  }

  /** Lets the active process give up its roles. Then drains its successor, if the system can. */
  void move(BiConsumer<BenchmarkMetric, Double> results) throws InterruptedException {
    HostBenchmark benchmark = new HostBenchmark(system, results);
    move(benchmark, BenchmarkMetric.HOST_RESIGNS, active::resign);
    if (system instanceof BatonNodes baton) {
      String host = active.name();
      move(benchmark, BenchmarkMetric.HOST_DRAINED, () -> baton.drainHost(host, ELECTIONS));
    }
  }

  private void move(HostBenchmark benchmark, BenchmarkMetric metric, HostBenchmark.Event event)
      throws InterruptedException {
    try (CandidateProcess former = active) {
      active = HostBenchmark.start(candidacy);
      benchmark.move(metric, former, active, event);
      former.resignAndExit();
    }
  }

  @Override
  public void close() {
    active.close();
  }
}
