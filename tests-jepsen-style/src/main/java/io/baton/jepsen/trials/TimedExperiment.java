package io.baton.jepsen.trials;

import io.baton.jepsen.cluster.SchedulingDelayProbe;
import java.io.PrintStream;
import java.util.List;

/**
 * Repeatedly injects a fault into a {@link TrialCluster}, and checks the measured times against
 * bounds. The variants run one after the other.
 *
 * @param setting the cluster's setup; a TTL in the options overrides its TTL
 */
public record TimedExperiment(ClusterSetup setting, List<Variant> variants) implements Experiment {
  /** One repetition of a fault. */
  @FunctionalInterface
  public interface Trial {
    /** Runs the trial on a cluster that has settled. */
    TrialResult on(TrialCluster stage) throws InterruptedException;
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
    try (SchedulingDelayProbe canary = SchedulingDelayProbe.start();
        TrialCluster stage = TrialCluster.open(setting.withTtl(options.ttl()))) {
      int worst = KEPT;
      for (Variant variant : variants) {
        worst = Experiment.worse(worst, run(variant, options.trials(), stage, canary, out));
      }
      if (worst == BROKEN) {
        stage.keepFiles();
        out.println("logs are in " + stage.cluster().directory());
      }
      return worst;
    }
  }

  private static int run(
      Variant variant, int trials, TrialCluster stage, SchedulingDelayProbe canary, PrintStream out)
      throws InterruptedException {
    out.println(variant.title() + " (TTL " + stage.ttlMillis() + " ms)");
    TrialEvaluation judgement = new TrialEvaluation(variant.bounds().of(stage.ttlMillis()));
    for (int i = 0; i < variant.warmUps() && !judgement.isBroken(); i++) {
      out.println(judgement.addWarmUp(findings(variant, stage, canary), canary.worstMillis()));
    }
    for (int i = 0; i < trials && !judgement.isBroken(); i++) {
      out.println(judgement.add(findings(variant, stage, canary), canary.worstMillis()));
    }
    judgement.summary().forEach(out::println);
    out.println();
    return judgement.verdict();
  }

  private static TrialResult findings(
      Variant variant, TrialCluster stage, SchedulingDelayProbe canary)
      throws InterruptedException {
    try {
      stage.settle();
      canary.begin();
      return variant.trial().on(stage);
    } catch (IllegalStateException inVain) {
      return new TrialResult(
          TrialCluster.PATIENCE.toSeconds() * 1e3,
          "",
          List.of(String.valueOf(inVain.getMessage())));
    }
  }
}
