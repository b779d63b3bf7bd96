package io.baton.jepsen.trials.member;

import io.baton.jepsen.trials.ClusterSetup;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.TimeBounds;
import io.baton.jepsen.trials.TimedExperiment;
import io.baton.jepsen.trials.TimedHandover;
import io.baton.jepsen.trials.TrialCluster;
import io.baton.jepsen.trials.TrialMember;
import io.baton.jepsen.trials.TrialResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Moves the lease to a standby with a switchover, and measures the handover. */
public final class SwitchoverTrial {
  /**
   * The bounds for a graceful handover, excluding the duration of the previous holder's {@code
   * onPassive}. A handover waits for no timer.
   */
  private static final TimeBounds BOUNDS = TimeBounds.median(0);

  /** The number of warm-up trials. A freshly started JVM still interprets the handover code. */
  static final int WARM_UPS = 10;

  private static final Duration TTL = Duration.ofSeconds(5);

  private SwitchoverTrial() {}

  public static Experiment experiment() {
    return new TimedExperiment(
        ClusterSetup.activePassive(Optional.of(TTL)),
        List.of(
            variant(
                "switchover: from the command to the successor's onActive",
                SwitchoverTrial::trial)));
  }

  /** Returns a variant with the bounds of a graceful handover. */
  static TimedExperiment.Variant variant(String title, TimedExperiment.Trial trial) {
    return new TimedExperiment.Variant(title, ttl -> BOUNDS, WARM_UPS, trial);
  }

  /** Runs one switchover. If several members are active, the first one's slot is moved. */
  static TrialResult trial(TrialCluster trialCluster) throws InterruptedException {
    TrialMember from = trialCluster.active();
    TrialMember to = trialCluster.standbys().get(0);
    TimedHandover handover = new TimedHandover(trialCluster, from, List.of(to));
    int slot = from.process().active().orElseThrow().slot();
    return handover.measure(trialCluster.operator().switchover(slot, to));
  }
}
