package io.baton.jepsen.trials.member;

import io.baton.jepsen.trials.Experiment;
import java.util.List;

/**
 * Runs the trials of the n-active, all-active and sharded modes, and of drains, health checks,
 * manual failover and peer agreement, one after the other.
 */
public final class AllModesTrial {
  private AllModesTrial() {}

  public static Experiment experiment() {
    List<Experiment> all =
        List.of(
            NActiveTrial.experiment(),
            AllActiveTrial.experiment(),
            ShardsDrainTrial.experiment(),
            DrainTrial.experiment(),
            UnhealthyTrial.experiment(),
            ManualFailoverTrial.experiment(),
            PeerAgreementTrial.experiment());
    return (options, out) -> {
      int worst = Experiment.PASSED;
      for (Experiment each : all) {
        worst = Experiment.worse(worst, each.run(options, out));
      }
      return worst;
    };
  }
}
