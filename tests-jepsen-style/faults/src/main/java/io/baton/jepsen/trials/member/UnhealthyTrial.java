package io.baton.jepsen.trials.member;

import io.baton.jepsen.cluster.AgentEvent.Kind;
import io.baton.jepsen.trials.ClusterSetup;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.TimeBounds;
import io.baton.jepsen.trials.TimedExperiment;
import io.baton.jepsen.trials.TimedHandover;
import io.baton.jepsen.trials.TrialCluster;
import io.baton.jepsen.trials.TrialMember;
import io.baton.jepsen.trials.TrialResult;
import io.baton.proto.v1.FailoverPolicy;
import io.baton.proto.v1.GroupSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Makes the active member's service unhealthy while its process keeps running and renewing its
 * lease.
 */
public final class UnhealthyTrial {
  private static final Duration TTL = Duration.ofSeconds(5);

  /**
   * Disables the cool-down, because each trial is a failover and must not be delayed by the
   * previous one.
   */
  private static final GroupSpec SPEC =
      GroupSpec.newBuilder().setFailover(FailoverPolicy.newBuilder().setCoolDownMillis(0)).build();

  /** The time for which the service allows its loop to stall. */
  private static final long MAX_STALL_MILLIS = 3_000;

  /**
   * The interval at which the agent checks the loop. The first check after the allowed stall must
   * detect the hang, so the handover has to finish before the second.
   */
  private static final long CHECK_INTERVAL_MILLIS = MAX_STALL_MILLIS / 4;

  private UnhealthyTrial() {}

  public static Experiment experiment() {
    return new TimedExperiment(
        new ClusterSetup(Optional.of(TTL), SPEC, 3, true),
        List.of(
            SwitchoverTrial.variant(
                "unhealthy: from the failed check to the successor's onActive",
                trialCluster -> trial(trialCluster, "ill")),
            new TimedExperiment.Variant(
                "hung: from the stall of the loop to the successor's onActive",
                ttl -> TimeBounds.maximum(MAX_STALL_MILLIS + 2 * CHECK_INTERVAL_MILLIS),
                trialCluster -> trial(trialCluster, "hang"))));
  }

  private static TrialResult trial(TrialCluster trialCluster, String fault)
      throws InterruptedException {
    TrialMember victim = trialCluster.active();
    TimedHandover handover = new TimedHandover(trialCluster, victim, trialCluster.standbys());
    int position = victim.process().position();
    long injectedNanos = System.nanoTime();
    victim.process().send(fault);
    try {
      return handover.measureSince(
          fault.equals("ill")
              ? victim.process().await(Kind.ILL, TrialCluster.TIMEOUT, position).nanos()
              : injectedNanos);
    } finally {
      victim.process().send("well");
    }
  }
}
