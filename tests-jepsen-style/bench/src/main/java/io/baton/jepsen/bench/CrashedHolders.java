package io.baton.jepsen.bench;

import static io.baton.jepsen.bench.BenchmarkMetric.EXPLICIT_WITNESS_MEMORY;
import static io.baton.jepsen.bench.BenchmarkMetric.FAILOVER;
import static io.baton.jepsen.bench.BenchmarkMetric.FAILOVER_DEFAULT;
import static io.baton.jepsen.bench.BenchmarkMetric.FAILOVER_SUPERVISOR;
import static io.baton.jepsen.bench.BenchmarkMetric.FAILOVER_WITNESS;
import static io.baton.jepsen.bench.BenchmarkMetric.WITNESS_MEMORY;

import io.baton.jepsen.bench.CandidateMain.Step;
import io.baton.jepsen.bench.systems.BatonNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Measures the time from {@code kill -9} of a holder until its standby is active, and the memory of
 * the holder's witness. Each kind of holder has its own election, and each Java holder has the
 * agent of its system's release.
 */
final class CrashedHolders implements AutoCloseable {
  static final int TURNS = Integer.getInteger("turns", 5);

  private static final int TTL_MILLIS = 5_000;

  /** Lets the new processes and their witnesses finish their starts. */
  private static final long SETTLING_MILLIS = 1_000;

  /** The longest time between two renewals in any of the systems. */
  private static final long RENEWAL_MILLIS = TTL_MILLIS / 3;

  /** An election whose role passes along a chain of processes. */
  private static final class Chain {
    final Function<String, CandidateProcess> start;
    final List<BenchmarkMetric> times;
    final List<BenchmarkMetric> memory;
    final List<CandidateProcess> processes = new ArrayList<>();

    Chain(
        Function<String, CandidateProcess> start,
        List<BenchmarkMetric> times,
        List<BenchmarkMetric> memory) {
      this.start = start;
      this.times = times;
      this.memory = memory;
    }
  }

  private final List<Chain> chains;
  private int started;

  private CrashedHolders(List<Chain> chains) {
    this.chains = chains;
  }

  /** Creates the elections with a TTL of 5 s, which is Baton's default. */
  static CrashedHolders atDefaultTtl(SystemUnderTest system) throws InterruptedException {
    Candidacy plain = system.createElections(1, TTL_MILLIS);
    if (!(system instanceof BatonNodes baton)) {
      // A peer has no supervisor, and treats the death of any client alike.
      List<BenchmarkMetric> both = List.of(FAILOVER_DEFAULT, FAILOVER_SUPERVISOR);
      return new CrashedHolders(List.of(new Chain(java(plain), both, List.of())));
    }
    Candidacy explicit = system.createElections(1, TTL_MILLIS).withWitness();
    String group = system.createElections(1, TTL_MILLIS).names().getFirst();
    return new CrashedHolders(
        List.of(
            new Chain(java(plain), List.of(FAILOVER_DEFAULT), List.of(WITNESS_MEMORY)),
            new Chain(
                name -> CandidateProcess.supervised(baton.runCommand(group, name), name),
                List.of(FAILOVER_SUPERVISOR),
                List.of()),
            new Chain(
                java(explicit), List.of(FAILOVER_WITNESS), List.of(EXPLICIT_WITNESS_MEMORY))));
  }

  /** Creates one election with the system's shortest TTL. */
  static CrashedHolders atShortestTtl(SystemUnderTest system) throws InterruptedException {
    Candidacy candidacy = system.createElections(1, system.shortestTtlMillis());
    return new CrashedHolders(List.of(new Chain(java(candidacy), List.of(FAILOVER), List.of())));
  }

  private static Function<String, CandidateProcess> java(Candidacy candidacy) {
    return name -> new CandidateProcess(candidacy, name);
  }

  /** Starts a standby in each election, and then kills the holders, one at a time. */
  void kill(BiConsumer<BenchmarkMetric, Double> results) throws InterruptedException {
    if (started == 0) {
      startInEachElection(Step.ELECTED);
    }
    startInEachElection(Step.REGISTERED);
    // The first holder dies anywhere between two renewals.
    TimeUnit.MILLISECONDS.sleep(
        SETTLING_MILLIS + ThreadLocalRandom.current().nextLong(RENEWAL_MILLIS));
    for (Chain chain : chains) {
      CandidateProcess holder = chain.processes.getFirst();
      chain.memory.forEach(metric -> results.accept(metric, holder.childrenMegabytes()));
      long startNanos = System.nanoTime();
      chain.processes.removeFirst().close();
      long nanos = chain.processes.getFirst().await(Step.ELECTED) - startNanos;
      // On an overloaded machine, a session may expire before the kill.
      if (nanos > 0) {
        chain.times.forEach(metric -> results.accept(metric, nanos / 1e9));
      }
    }
  }

  private void startInEachElection(Step until) throws InterruptedException {
    String name = "c" + started++;
    chains.forEach(chain -> chain.processes.add(chain.start.apply(name)));
    for (Chain chain : chains) {
      var _ = chain.processes.getLast().await(until);
    }
  }

  @Override
  public void close() {
    chains.forEach(chain -> chain.processes.forEach(CandidateProcess::close));
  }
}
