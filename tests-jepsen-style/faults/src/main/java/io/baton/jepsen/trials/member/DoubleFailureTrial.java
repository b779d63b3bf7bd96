package io.baton.jepsen.trials.member;

import io.baton.jepsen.machine.Await;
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

/**
 * Kills both the active member and the coordinator leader, and measures the time until a standby's
 * {@code onActive} is called. One variant kills both at once. The other kills the active member
 * first and the leader 2 s later, and measures from the second kill.
 */
public final class DoubleFailureTrial {
  private static final Duration TTL = Duration.ofSeconds(3);
  private static final Duration KILL_DELAY = Duration.ofSeconds(2);

  private DoubleFailureTrial() {}

  public static Experiment experiment() {
    return new TimedExperiment(
        ClusterSetup.activePassive(Optional.of(TTL)),
        List.of(
            new TimedExperiment.Variant(
                "both at once: from kill -9 of the active member and the coordinator leader to"
                    + " onActive",
                ttl -> TimeBounds.median((double) ttl + TimeBounds.MAX_ELECTION_MILLIS),
                DoubleFailureTrial::simultaneousFailures),
            new TimedExperiment.Variant(
                "both, the active member 2 s earlier: from kill -9 of the coordinator leader to"
                    + " onActive",
                ttl -> TimeBounds.maximum((double) ttl + TimeBounds.MIN_ELECTION_MILLIS),
                DoubleFailureTrial::sequentialFailures)));
  }

  private static TrialResult simultaneousFailures(TrialCluster trialCluster)
      throws InterruptedException {
    List<TrialMember> standbys = trialCluster.standbys();
    int leader = trialCluster.cluster().awaitLeader(TrialCluster.TIMEOUT);
    long killed = trialCluster.active().kill9();
    trialCluster.cluster().kill9(leader);
    return TrialResult.of(
        trialCluster.awaitActivation(standbys, killed) - killed, "", trialCluster.violations());
  }

  private static TrialResult sequentialFailures(TrialCluster trialCluster)
      throws InterruptedException {
    List<TrialMember> standbys = trialCluster.standbys();
    int leader = trialCluster.cluster().awaitLeader(TrialCluster.TIMEOUT);
    long memberKilled = trialCluster.active().kill9();
    Await.until(
        "the delay between the two kills",
        TrialCluster.TIMEOUT,
        () -> System.nanoTime() - memberKilled >= KILL_DELAY.toNanos());
    long killed = System.nanoTime();
    trialCluster.cluster().kill9(leader);
    return TrialResult.of(
        trialCluster.awaitActivation(standbys, memberKilled) - killed,
        "",
        trialCluster.violations());
  }
}
