package io.baton.jepsen.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Seed;
import io.baton.testing.Tier;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares write pauses and lost commits under Baton with those under Patroni and Sentinel. Both
 * clusters run at the same time, so that they see the same load. The options are {@code
 * -Drepetitions=5}, {@code -Dfaults}, and {@code -Dconfiguration}, such as async-2 or sync-3.
 *
 * <p>A switchover must pause writes for less time than Patroni's. {@code scripts/bench
 * DatabaseBenchmark#postgres -Dfaults=SWITCHOVER} runs only that comparison. If all nodes are cut
 * off from the coordinators ({@code COORDINATORS_AWAY}), the pause may exceed that of Patroni's
 * failsafe mode by at most 0.2 s. It includes the time after the network has healed. If the primary
 * dies in a {@code BULK_WRITE}, a synchronous group must fail over by itself.
 */
@Tag(Tier.BENCHMARK)
@Tag(Area.DATABASES)
@Requires({Need.ROOT, Need.NAMESPACES})
@WithTestbed
final class DatabaseBenchmark {
  private static final int CUT_TOLERANCE_MILLIS = 200;

  @Test
  @Requires({Need.POSTGRES, Need.PATRONI, Need.ETCD, Need.STRACE})
  void postgres(Testbed testbed) throws Exception {
    compare(testbed, Database.POSTGRES, "sync-3", "Patroni", PatroniManager::new);
  }

  /** Runs each {@link SlowStorageFault}. One repetition takes about a quarter of an hour. */
  @Test
  @Requires({Need.POSTGRES, Need.PATRONI, Need.ETCD, Need.VOLATILE_DISKS})
  void slowStorage(Testbed testbed) throws Exception {
    Configuration configuration =
        Configuration.parse(System.getProperty("configuration", "sync-3"));
    BatonManager.startCoordinators(testbed, 3);
    SlowStorage patroni = new SlowStorage(testbed, configuration, PatroniManager::new);
    SlowStorage baton = new SlowStorage(testbed, configuration, BatonManager::new);

    new SlowStorageComparison(baton, patroni).run(repetitions());
  }

  @Test
  @Requires({Need.REDIS, Need.SENTINEL})
  void redis(Testbed testbed) throws Exception {
    compare(testbed, Database.REDIS, "async-3", "Sentinel", SentinelManager::new);
  }

  private static void compare(
      Testbed testbed,
      Database database,
      String byDefault,
      String rival,
      FailoverManager.Factory factory)
      throws Exception {
    Configuration configuration =
        Configuration.parse(System.getProperty("configuration", byDefault));
    BatonManager.startCoordinators(testbed, 3);
    Callable<DatabaseCluster> buildRival =
        () -> new DatabaseCluster(testbed, database, configuration, factory);
    Callable<DatabaseCluster> buildBaton =
        () -> new DatabaseCluster(testbed, database, configuration, BatonManager::new);
    // No measurement begins while the other cluster is still being built.
    DatabaseCluster rivalCluster = buildRival.call();
    DatabaseCluster batonCluster = buildBaton.call();
    var rivalRun = new FutureTask<>(() -> measure(rivalCluster, buildRival));
    new Thread(rivalRun, rival).start();
    Map<Fault, List<FaultResult>> baton = measure(batonCluster, buildBaton);
    Map<Fault, List<FaultResult>> other = rivalRun.get();

    System.out.printf(
        "%s: the median (and range) of the longest pause / of the lost commits%n", configuration);
    System.out.printf("| Measurement | Baton | %s |%n| --- | --- | --- |%n", rival);
    baton.forEach((fault, runs) ->
        System.out.printf("| %s | %s | %s |%n", fault.title, cell(runs), cell(other.get(fault))));
    baton.forEach((fault, runs) ->
        assertThat(runs)
            .as(fault.title)
            .hasSize(repetitions())
            .allSatisfy(run -> assertGuarantees(run, configuration, fault)));
    if (database == Database.POSTGRES && baton.containsKey(Fault.SWITCHOVER)) {
      double ratio = medianPause(baton, Fault.SWITCHOVER) / medianPause(other, Fault.SWITCHOVER);
      System.out.printf(Locale.ROOT, "Switchover pause, Baton / %s: %.2f%n", rival, ratio);
      assertThat(ratio).as("the median pause of a switchover, Baton / " + rival).isLessThan(1);
    }
    if (database == Database.POSTGRES && baton.containsKey(Fault.COORDINATORS_AWAY)) {
      double own = medianPause(baton, Fault.COORDINATORS_AWAY);
      double rivals = medianPause(other, Fault.COORDINATORS_AWAY);
      System.out.printf(
          Locale.ROOT, "Pause of a cut: Baton %.0f ms, %s %.0f ms%n", own, rival, rivals);
      assertThat(own)
          .as("the median pause of a cut from the coordinators, in ms")
          .isLessThanOrEqualTo(rivals + CUT_TOLERANCE_MILLIS);
    }
  }

  /** Returns the median in milliseconds, over the runs in which the system did as it should. */
  private static double medianPause(Map<Fault, List<FaultResult>> results, Fault fault) {
    double[] sorted =
        results.getOrDefault(fault, List.of()).stream()
            .filter(run -> run.observation().problem().isEmpty())
            .mapToDouble(run -> (double) run.pause().toMillis())
            .sorted()
            .toArray();
    assertThat(sorted).as("runs without a problem: " + fault.title).isNotEmpty();
    return median(sorted);
  }

  static double median(double[] sorted) {
    return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
  }

  private static void assertGuarantees(FaultResult run, Configuration configuration, Fault fault) {
    assertThat(run.violations(configuration, fault.isPlanned())).isEmpty();
    assertThat(
            run.observation().times().getOrDefault(FaultProcedures.PAUSE_WHILE_AWAY, Duration.ZERO))
        .isLessThanOrEqualTo(FailoverManager.RENEWAL_INTERVAL);
  }

  private static int repetitions() {
    return Integer.getInteger("repetitions", 5);
  }

  /** A cluster that does not converge has no result for that fault, and is built again. */
  private static Map<Fault, List<FaultResult>> measure(
      DatabaseCluster first, Callable<DatabaseCluster> build) throws Exception {
    Map<Fault, List<FaultResult>> results = new EnumMap<>(Fault.class);
    // In the same order, both clusters would need the CPU at the same moments.
    Random random = new Random(Seed.get() ^ ((long) first.name.hashCode() << 16));
    DatabaseCluster cluster = first;
    for (int i = 0; i < repetitions(); i++) {
      for (Fault fault : Fault.shuffled(cluster.database, random)) {
        List<FaultResult> runs = results.computeIfAbsent(fault, key -> new ArrayList<>());
        try {
          runs.add(cluster.suffer(fault.title, fault.procedure, random));
        } catch (IOException | IllegalStateException e) {
          cluster.note(fault.title + " failed: " + e);
          cluster.close();
          cluster = build.call();
        }
      }
    }
    return results;
  }

  /** Leaves refusals out of the pauses, because those last until the test restarts the primary. */
  private static String cell(List<FaultResult> runs) {
    List<FaultResult> resumed = runs.stream().filter(run -> !run.observation().refused()).toList();
    List<String> parts = new ArrayList<>();
    parts.add(
        seconds(resumed.stream().map(FaultResult::pause))
            + " / "
            + summary("%.0f", runs.stream().mapToDouble(FaultResult::lost)));
    if (resumed.size() < runs.size()) {
      parts.add("refused in " + (runs.size() - resumed.size()));
    }
    if (runs.stream().anyMatch(run -> run.fromSecondPrimary() > 0)) {
      parts.add(
          summary("%.0f", runs.stream().mapToDouble(FaultResult::fromSecondPrimary))
              + " from a second primary");
    }
    for (String title :
        runs.isEmpty() ? Set.<String>of() : runs.get(0).observation().times().keySet()) {
      parts.add(
          title + ": " + seconds(runs.stream().map(run -> run.observation().times().get(title))));
    }
    if (runs.size() < repetitions()) {
      parts.add("**did not converge in " + (repetitions() - runs.size()) + "**");
    }
    return String.join("; ", parts);
  }

  static String seconds(Stream<Duration> times) {
    return summary("%.1f", times.mapToDouble(time -> time.toMillis() / 1e3)) + " s";
  }

  private static String summary(String format, DoubleStream values) {
    double[] sorted = values.sorted().toArray();
    if (sorted.length == 0) {
      return "-";
    }
    return String.format(
        Locale.ROOT,
        "# (# to #)".replace("#", format),
        median(sorted),
        sorted[0],
        sorted[sorted.length - 1]);
  }
}
