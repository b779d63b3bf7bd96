package io.baton.jepsen.trials.member;

import io.baton.jepsen.trials.ClusterSetup;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.TimeBounds;
import io.baton.jepsen.trials.TimedExperiment;
import io.baton.jepsen.trials.TrialCluster;
import io.baton.jepsen.trials.TrialMember;
import io.baton.jepsen.trials.TrialResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Kills the active member. A standby must take over when the lease has expired. */
public final class CrashTrial {
  private static final Duration TTL = Duration.ofSeconds(1);

  private CrashTrial() {}

  public static Experiment experiment() {
    return new TimedExperiment(
        ClusterSetup.activePassive(Optional.of(TTL)),
        List.of(
            new TimedExperiment.Variant(
                "crash: from kill -9 of the active member to the standby's onActive",
                CrashTrial::bounds,
                CrashTrial::trial)));
  }

  /** Returns the bounds for the time from a holder's death until its slot has a new holder. */
  static TimeBounds bounds(long ttlMillis) {
    return new TimeBounds(
        TimeBounds.MEDIAN_FAILOVER_TTLS * ttlMillis, TimeBounds.MAX_FAILOVER_TTLS * ttlMillis, 1);
  }

  static TrialResult trial(TrialCluster trialCluster) throws InterruptedException {
    List<TrialMember> standbys = trialCluster.standbys();
    long killed = trialCluster.active().kill9();
    long active = trialCluster.awaitActivation(standbys, killed);
    return TrialResult.of(active - killed, "", trialCluster.violations());
  }
}
