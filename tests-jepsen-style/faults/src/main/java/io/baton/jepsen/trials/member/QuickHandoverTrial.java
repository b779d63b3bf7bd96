package io.baton.jepsen.trials.member;

import io.baton.jepsen.cluster.SchedulingDelayProbe;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.supervised.CommandShape;
import io.baton.jepsen.supervised.EmbeddedGroup;
import io.baton.jepsen.supervised.MemberPair;
import io.baton.jepsen.supervised.SupervisedCluster;
import io.baton.jepsen.supervised.SupervisedGroup;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.MedianRatio;
import io.baton.jepsen.trials.TrialEvaluation;
import io.baton.jepsen.trials.TrialOptions;
import io.baton.proto.v1.GroupSpec;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Compares the switchover of a holder that stops at once with the same on a baseline distribution,
 * which the system property {@code baton.baseline} names. Both clusters run throughout and take
 * turns, so that the machine's load affects both alike.
 */
public final class QuickHandoverTrial implements Experiment {
  private static final Duration TTL = Duration.ofSeconds(5);
  private static final int SWITCHOVERS_PER_TRIAL = 5;
  private static final int WARM_UPS = 20;

  /** Lets the previous handover's follow-up work finish before the next one is timed. */
  private static final long PAUSE_MILLIS = 100;

  /** Two clusters of the same version differ, too, for example in what their JVMs have compiled. */
  private static final double TOLERATED_RATIO = 1.05;

  private interface PairFactory {
    MemberPair on(SupervisedCluster cluster) throws InterruptedException;
  }

  @Override
  public int run(TrialOptions options, PrintStream out) throws InterruptedException {
    Path baselineHome =
        Path.of(Objects.requireNonNull(System.getProperty("baton.baseline"), "-Dbaton.baseline"));
    GroupSpec spec =
        GroupSpec.newBuilder().setTtlMillis(options.ttl().orElse(TTL).toMillis()).build();
    int switchovers = options.trials() * SWITCHOVERS_PER_TRIAL;
    out.println("from the switchover request until the successor starts; baseline " + baselineHome);
    List<PairFactory> kinds =
        List.of(
            cluster -> new EmbeddedGroup(cluster, "embedded", spec, Duration.ZERO),
            cluster ->
                new SupervisedGroup(cluster, "run", spec, CommandShape.PLAIN, "--linger=1ms"));
    int worst = PASSED;
    try (SupervisedCluster current = SupervisedCluster.open();
        SupervisedCluster baseline = SupervisedCluster.open(baselineHome)) {
      for (PairFactory kind : kinds) {
        try (MemberPair currentPair = kind.on(current);
            MemberPair baselinePair = kind.on(baseline)) {
          worst = Experiment.worse(worst, compare(currentPair, baselinePair, switchovers, out));
        }
      }
    }
    return worst;
  }

  private static int compare(
      MemberPair current, MemberPair baseline, int switchovers, PrintStream out)
      throws InterruptedException {
    for (int i = 0; i < WARM_UPS; i++) {
      switchoverMillis(current);
      switchoverMillis(baseline);
    }
    List<Double> currentMillis = new ArrayList<>();
    List<Double> baselineMillis = new ArrayList<>();
    int quiet = 0;
    try (SchedulingDelayProbe delayProbe = SchedulingDelayProbe.start()) {
      for (int i = 0; i < switchovers; i++) {
        delayProbe.reset();
        currentMillis.add(switchoverMillis(current));
        baselineMillis.add(switchoverMillis(baseline));
        quiet += delayProbe.maxDelayMillis() < TrialEvaluation.QUIET_MILLIS ? 1 : 0;
      }
    }
    MedianRatio ratio = MedianRatio.of(currentMillis, baselineMillis);
    out.printf(
        Locale.ROOT,
        "%-9s median %.1f ms, baseline %.1f ms, ratio %.2f (95 %% interval %.2f to %.2f), %d"
            + " switchovers each%n",
        current.admin().name(),
        ratio.median(),
        ratio.baselineMedian(),
        ratio.ratio(),
        ratio.low(),
        ratio.high(),
        switchovers);
    if (!current.overlaps().isEmpty()) {
      out.println("VIOLATION: " + String.join("; ", current.overlaps()));
      return FAILED;
    }
    if (quiet * 4 < switchovers * 3) {
      out.println("machine too busy to judge");
      return TOO_BUSY;
    }
    boolean slower = ratio.low() > TOLERATED_RATIO;
    out.println(slower ? "slower than the baseline" : "passed");
    return slower ? FAILED : PASSED;
  }

  private static double switchoverMillis(MemberPair pair) throws InterruptedException {
    String successor = MemberPair.other(pair.awaitActiveAndStandby());
    TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    Instant requested = Instant.now();
    pair.admin().switchoverTo(successor);
    Instant started =
        Await.value(
            "the successor's start",
            SupervisedCluster.TIMEOUT,
            () -> pair.startAfter(successor, requested));
    pair.awaitActiveAndStandby();
    return Duration.between(requested, started).toNanos() / 1e6;
  }
}
