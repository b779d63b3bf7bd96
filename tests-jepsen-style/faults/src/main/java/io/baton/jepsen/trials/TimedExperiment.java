package io.baton.jepsen.trials;

import io.baton.jepsen.cluster.SchedulingDelayProbe;
import java.io.PrintStream;
import java.util.List;

/**
 * Repeatedly injects a fault into a {@link TrialCluster}, and checks the measured times against
 * bounds. The variants run one after the other.
 *
 * @param setup the cluster's setup; a TTL in the options overrides its TTL
 */
public record TimedExperiment(ClusterSetup setup, List<Variant> variants) implements Experiment {
  /** One repetition of a fault. */
  @FunctionalInterface
  public interface Trial {
    /** Runs the trial on a cluster that has settled. */
    TrialResult on(TrialCluster trialCluster) throws InterruptedException;
  }

  /** Computes time bounds from the TTL. */
  @FunctionalInterface
  public interface BoundsByTtl {
    TimeBounds of(long ttlMillis);
  }

  /**
   * A fault and its time bounds.
   *
   * @param warmUps the number of initial trials whose times are not counted
   */
  public record Variant(String title, BoundsByTtl bounds, int warmUps, Trial trial) {
    /** Creates a variant without warm-up trials. */
    public Variant(String title, BoundsByTtl bounds, Trial trial) {
      this(title, bounds, 0, trial);
    }
  }

  @Override
  public int run(TrialOptions options, PrintStream out) throws InterruptedException {
    try (SchedulingDelayProbe delayProbe = SchedulingDelayProbe.start();
        TrialCluster trialCluster = TrialCluster.open(setup.withTtl(options.ttl()))) {
      CommandBaseline baseline = new CommandBaseline(trialCluster.cluster());
      int worst = PASSED;
      for (Variant variant : variants) {
        int status = run(variant, options.trials(), trialCluster, baseline, delayProbe, out);
        worst = Experiment.worse(worst, status);
      }
      if (worst == FAILED) {
        trialCluster.keepFiles();
        out.println("logs are in " + trialCluster.cluster().directory());
      }
      return worst;
    }
  }

  private static int run(
      Variant variant,
      int trials,
      TrialCluster trialCluster,
      CommandBaseline baseline,
      SchedulingDelayProbe delayProbe,
      PrintStream out)
      throws InterruptedException {
    out.println(variant.title() + " (TTL " + trialCluster.ttlMillis() + " ms)");
    TrialEvaluation evaluation = new TrialEvaluation(variant.bounds().of(trialCluster.ttlMillis()));
    for (int i = 0; i < variant.warmUps() && !evaluation.hasViolations(); i++) {
      // The baseline's code is warmed up too, but the samples are discarded.
      TrialResult result = runTrial(variant, trialCluster, baseline::sample, delayProbe);
      out.println(evaluation.addWarmUp(result, delayProbe.maxDelayMillis()));
    }
    for (int i = 0; i < trials && !evaluation.hasViolations(); i++) {
      TrialResult result =
          runTrial(
              variant, trialCluster, () -> evaluation.addBaseline(baseline.sample()), delayProbe);
      out.println(evaluation.add(result, delayProbe.maxDelayMillis()));
    }
    evaluation.summary().forEach(out::println);
    out.println();
    return evaluation.exitStatus();
  }

  private static TrialResult runTrial(
      Variant variant,
      TrialCluster trialCluster,
      Runnable sampleBaseline,
      SchedulingDelayProbe delayProbe)
      throws InterruptedException {
    try {
      trialCluster.restartAndAwaitRecovery();
      sampleBaseline.run();
      delayProbe.reset();
      return variant.trial().on(trialCluster);
    } catch (IllegalStateException failure) {
      return new TrialResult(
          TrialCluster.TIMEOUT.toSeconds() * 1e3,
          "",
          List.of(String.valueOf(failure.getMessage())));
    }
  }
}
