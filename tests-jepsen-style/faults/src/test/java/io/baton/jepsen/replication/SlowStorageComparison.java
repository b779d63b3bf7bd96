package io.baton.jepsen.replication;

import static org.assertj.core.api.SoftAssertions.assertSoftly;

import io.baton.jepsen.replication.SlowStorage.Measurement;
import io.baton.testing.Seed;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;

/** Injects the same faults into two clusters on {@link SlowStorage}, and judges Baton's pauses. */
record SlowStorageComparison(SlowStorage baton, SlowStorage patroni) {
  private static final double MAX_RATIO = 1.1;

  /** The faults whose length is that of a checkpoint, of a replay and of a clone. */
  private static final List<SlowStorageFault> SLOW_WORK =
      List.of(SlowStorageFault.RESTART, SlowStorageFault.KILL_NODE, SlowStorageFault.CLONE);

  void run(int repetitions) throws Exception {
    var rivalRun = new FutureTask<>(() -> measure(patroni, repetitions));
    new Thread(rivalRun, "Patroni").start();
    Map<SlowStorageFault, List<Measurement>> ours = measure(baton, repetitions);
    Map<SlowStorageFault, List<Measurement>> theirs = rivalRun.get();

    System.out.println("The median (and range) of the longest pause / of the fault's length");
    System.out.printf("| Fault | Baton | Patroni | Ratio |%n| --- | --- | --- | --- |%n");
    assertSoftly(softly -> {
      ours.forEach((fault, runs) -> judge(fault, runs, theirs.get(fault), softly));
      softly.assertThat(baton.violations()).isEmpty();
    });
  }

  private static void judge(
      SlowStorageFault fault,
      List<Measurement> ours,
      List<Measurement> theirs,
      SoftAssertions softly) {
    double ratio = medianPause(ours) / medianPause(theirs);
    System.out.printf(
        Locale.ROOT, "| %s | %s | %s | %.2f |%n", fault.title, cell(ours), cell(theirs), ratio);
    softly.assertThat(ours).as(fault.title).allMatch(Measurement::resumed);
    if (fault.isCompared()) {
      softly.assertThat(ratio).as(fault.title).isLessThanOrEqualTo(MAX_RATIO);
    }
    if (SLOW_WORK.contains(fault)) {
      softly
          .assertThat(ours.stream().map(Measurement::length).min(Duration::compareTo).orElseThrow())
          .as("the slow work in: " + fault.title)
          .isGreaterThan(SlowStorage.LONGEST_LIMIT);
    }
  }

  /** Repeats only the faults whose pauses are compared. {@code -Dfaults} selects some. */
  private static Map<SlowStorageFault, List<Measurement>> measure(
      SlowStorage storage, int repetitions) throws IOException, InterruptedException {
    String chosen = System.getProperty("faults");
    List<SlowStorageFault> faults =
        chosen == null
            ? List.of(SlowStorageFault.values())
            : Stream.of(chosen.split(",", -1)).map(SlowStorageFault::valueOf).toList();
    Map<SlowStorageFault, List<Measurement>> results = new EnumMap<>(SlowStorageFault.class);
    Random random = new Random(Seed.get());
    for (int i = 0; i < repetitions; i++) {
      for (SlowStorageFault fault : faults) {
        if (i == 0 || fault.isCompared()) {
          results
              .computeIfAbsent(fault, key -> new ArrayList<>())
              .add(storage.measure(fault, random));
        }
      }
    }
    return results;
  }

  private static double medianPause(List<Measurement> runs) {
    return DatabaseBenchmark.median(
        runs.stream().mapToDouble(run -> (double) run.pause().toMillis()).sorted().toArray());
  }

  private static String cell(List<Measurement> runs) {
    return runs.stream().allMatch(Measurement::resumed)
        ? DatabaseBenchmark.seconds(runs.stream().map(Measurement::pause))
            + " / "
            + DatabaseBenchmark.seconds(runs.stream().map(Measurement::length))
        : "no failover";
  }
}
