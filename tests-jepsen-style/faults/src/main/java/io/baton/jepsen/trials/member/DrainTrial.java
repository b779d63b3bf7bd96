package io.baton.jepsen.trials.member;

import io.baton.jepsen.trials.ClusterSetup;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.TimedExperiment;
import io.baton.jepsen.trials.TimedHandover;
import io.baton.jepsen.trials.TrialCluster;
import io.baton.jepsen.trials.TrialMember;
import io.baton.jepsen.trials.TrialOperator;
import io.baton.jepsen.trials.TrialResult;
import io.baton.proto.v1.DrainRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Drains the active member or its host, and measures the handover. */
public final class DrainTrial {
  private static final Duration TTL = Duration.ofSeconds(5);

  private DrainTrial() {}

  public static Experiment experiment() {
    return new TimedExperiment(
        ClusterSetup.activePassive(Optional.of(TTL)),
        List.of(
            variant("drain of the active member", TrialOperator::member),
            variant("drain of the active member's host", TrialOperator::hostOf)));
  }

  private static TimedExperiment.Variant variant(
      String title, Function<TrialMember, DrainRequest> target) {
    return SwitchoverTrial.variant(
        title + ": from the command to the successor's onActive",
        trialCluster -> trial(trialCluster, target.apply(trialCluster.active())));
  }

  private static TrialResult trial(TrialCluster trialCluster, DrainRequest target)
      throws InterruptedException {
    TimedHandover handover =
        new TimedHandover(trialCluster, trialCluster.active(), trialCluster.standbys());
    Runnable undrain = trialCluster.operator().undrain(target);
    Runnable drain = trialCluster.operator().drain(target);
    try {
      return handover.measure(drain);
    } finally {
      undrain.run();
    }
  }
}
