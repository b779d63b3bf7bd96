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

/** An operator moves the lease to a standby. */
public final class SwitchoverTrial {
  /** Of a handover in good order, without what the last one's onPassive takes. */
  static final TimeBounds BOUNDS = TimeBounds.median(50);

  /** JVMs that have just started interpret what runs in a handover. */
  static final int WARM_UPS = 10;

  private static final Duration TTL = Duration.ofSeconds(5);

  private SwitchoverTrial() {}

  public static Experiment experiment() {
    return new TimedExperiment(
        ClusterSetup.activePassive(Optional.of(TTL)),
        List.of(
            variant(
                "switchover: from the command to the new active's onActive",
                SwitchoverTrial::trial)));
  }

  /** A fault that has the bounds of a handover in good order. */
  static TimedExperiment.Variant variant(String title, TimedExperiment.Trial trial) {
    return new TimedExperiment.Variant(title, ttl -> BOUNDS, WARM_UPS, trial);
  }

  /** Where several are active, it is the first one's slot that goes over. */
  static TrialResult trial(TrialCluster stage) throws InterruptedException {
    TrialMember from = stage.active();
    TrialMember to = stage.standbys().get(0);
    TimedHandover handover = new TimedHandover(stage, from, List.of(to));
    int slot = from.process().active().orElseThrow().slot();
    return handover.by(stage.operator().switchover(slot, to));
  }
}
