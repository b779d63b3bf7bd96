package io.baton.jepsen.bench;

import io.baton.jepsen.bench.membership.JoinBenchmark;
import io.baton.jepsen.bench.membership.MembershipBenchmark;
import io.baton.jepsen.bench.systems.BatonNodes;
import io.baton.jepsen.bench.systems.EtcdNodes;
import io.baton.jepsen.bench.systems.ShedLockLocks;
import io.baton.jepsen.bench.systems.ZooKeeperNodes;
import io.baton.jepsen.bench.uptime.ElectionService;
import io.baton.jepsen.machine.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/**
 * The entry point of {@code scripts/bench users}. Measures what applications do, beside etcd's lock
 * and election services and Curator's recipes. All clusters run at the same time.
 */
public final class UsersMain implements Callable<Integer> {
  private static final String BATON = "Baton";
  private static final Duration WARM_UP = Duration.ofSeconds(30);
  private static final int KILLS = 20;
  private static final int IDLE_TURNS = 5;

  private enum Workload {
    /** Must come first, because it measures fresh clusters. */
    IDLE,
    LOCKS,
    HANDOVERS,
    WRITES,
    JOINS,
    MOVES,
    CRASHES,
    HOST,
    SITE,
    MEMBERSHIP,
    KILLS
  }

  private final BenchmarkResults results = new BenchmarkResults();
  private final List<ElectionService> systems = new ArrayList<>();
  private boolean complete = true;

  @Option(names = "--home")
  private Map<String, Path> otherVersions = new LinkedHashMap<>();

  @Option(names = "--workloads", split = ",")
  private Set<Workload> workloads = EnumSet.allOf(Workload.class);

  @Option(names = "--only", split = ",")
  private Set<String> peers = Set.of(BATON, "etcd", "ZooKeeper", ShedLockLocks.NAME);

  @Option(names = "--results")
  private @Nullable Path resultsFile;

  private UsersMain() {}

  public static void main(String[] arguments) {
    System.exit(
        new CommandLine(new UsersMain())
            .setCaseInsensitiveEnumValuesAllowed(true)
            .execute(arguments));
  }

  @Override
  public Integer call() throws Exception {
    try {
      start(new BatonNodes(BATON, Path.of(System.getProperty("baton.home", "."))));
      for (Map.Entry<String, Path> other : otherVersions.entrySet()) {
        start(new BatonNodes(BATON + " " + other.getKey(), other.getValue()));
      }
      if (peers.contains("etcd")) {
        start(new EtcdNodes());
      }
      if (peers.contains("ZooKeeper")) {
        start(new ZooKeeperNodes());
      }
      for (Workload workload : EnumSet.copyOf(workloads)) {
        run(workload);
      }
    } finally {
      systems.forEach(SystemUnderTest::close);
    }
    List<String> names = new ArrayList<>(systems.stream().map(SystemUnderTest::name).toList());
    if (!results.of(BenchmarkMetric.LOCK, ShedLockLocks.NAME).isEmpty()) {
      names.add(ShedLockLocks.NAME);
    }
    System.out.printf("%n%s", new ResultsTable(results, names));
    if (resultsFile != null && complete) {
      ResultsFile.update(
          resultsFile, "users", results, names.stream().filter(peers::contains).toList(), 0.5);
    }
    return complete ? 0 : 1;
  }

  private void start(ElectionService system) throws InterruptedException {
    systems.add(system);
    system.printVersion();
    system.start();
    Await.until(system.name() + "'s first write", Duration.ofMinutes(2), system::acceptsWrites);
  }

  private void run(Workload workload) throws Exception {
    Turns turns = new Turns(systems, results);
    switch (workload) {
      case IDLE -> turns.run(IDLE_TURNS, Served::new, Served::measureIdle);
      case LOCKS ->
          new TurnBenchmark(List.copyOf(systems), results)
              .runLocks(WARM_UP, peers.contains(ShedLockLocks.NAME));
      case HANDOVERS ->
          new TurnBenchmark(List.copyOf(systems), results).runHandovers(WARM_UP.dividedBy(3));
      case WRITES ->
          new TurnBenchmark(List.copyOf(systems), results).runWrites(WARM_UP.dividedBy(3));
      case JOINS -> JoinBenchmark.run(turns);
      case MOVES -> turns.run(MovingRoles.TURNS, MovingRoles::new, MovingRoles::move);
      case CRASHES ->
          turns.run(CrashedHolders.TURNS, CrashedHolders::atDefaultTtl, CrashedHolders::kill);
      case KILLS -> killLeaders(turns);
      case HOST ->
          forEachSystem(system -> new HostBenchmark(system, recorder(system)).runWithOneSession());
      case MEMBERSHIP ->
          forEachSystem(system -> new MembershipBenchmark(system, recorder(system)).run());
      case SITE -> forEachSystem(this::loseSites);
    }
  }

  /** A cluster with 200 idle members. */
  private record Served(SystemUnderTest system, IdleMembers members) implements AutoCloseable {
    Served(SystemUnderTest system) throws InterruptedException {
      this(system, system.join(FailoverBenchmark.MEMBERS));
    }

    void measureIdle(BiConsumer<BenchmarkMetric, Double> results) throws InterruptedException {
      IdleBenchmark.Usage usage = IdleBenchmark.measure(system, Duration.ofSeconds(10));
      results.accept(BenchmarkMetric.IDLE_CPU_IN_TURNS, usage.cpuSeconds());
      results.accept(BenchmarkMetric.MEMORY_IN_TURNS, usage.megabytes());
    }

    @Override
    public void close() {
      members.close();
    }
  }

  private void killLeaders(Turns turns) throws Exception {
    turns.run(
        KILLS,
        Served::new,
        (served, recorder) ->
            recorder.accept(
                BenchmarkMetric.PAUSE_KILLED_P50,
                FailoverBenchmark.killedLeaderPauseSeconds(served.system())));
    for (ElectionService system : systems) {
      List<Double> pauses = results.of(BenchmarkMetric.PAUSE_KILLED_P50, system.name());
      recorder(system)
          .accept(BenchmarkMetric.PAUSE_KILLED_P90, BenchmarkResults.quantile(0.9, pauses));
    }
  }

  /** Only Baton treats the loss of most sessions differently from that of one. */
  private void loseSites(SystemUnderTest system) throws InterruptedException {
    if (system instanceof BatonNodes) {
      for (boolean busy : List.of(false, true)) {
        new HostBenchmark(system, recorder(system)).runWithASessionPerMember(busy);
      }
    }
  }

  private interface Measurement {
    void run(ElectionService system) throws Exception;
  }

  /** A system that fails does not keep the others from being measured. */
  private void forEachSystem(Measurement measurement) throws Exception {
    for (ElectionService system : systems) {
      try {
        measurement.run(system);
      } catch (RuntimeException | AssertionError e) {
        System.err.println(system.name() + " failed: " + e);
        complete &= !peers.contains(system.name());
      }
    }
  }

  private BiConsumer<BenchmarkMetric, Double> recorder(SystemUnderTest system) {
    return results.recorder(system.name());
  }
}
