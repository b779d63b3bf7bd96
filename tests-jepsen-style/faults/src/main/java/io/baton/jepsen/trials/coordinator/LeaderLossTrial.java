package io.baton.jepsen.trials.coordinator;

import io.baton.jepsen.machine.Await;
import io.baton.jepsen.trials.ClusterSetup;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.TimeBounds;
import io.baton.jepsen.trials.TimedExperiment;
import io.baton.jepsen.trials.TrialCluster;
import io.baton.jepsen.trials.TrialResult;
import io.baton.jepsen.trials.UnaffectedMembers;
import io.baton.jepsen.trials.load.AcknowledgedWrites;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Kills or freezes the coordinator leader. With the safe TTL, no member may change its role, and
 * writes must resume quickly.
 */
public final class LeaderLossTrial {
  /**
   * The time for which members are watched beyond the TTL, because a leader change can delay an
   * expiry.
   */
  private static final long WATCHED_NANOS = TimeUnit.MILLISECONDS.toNanos(1_500);

  private static final Duration SETTLE_TIME = Duration.ofSeconds(1);

  private LeaderLossTrial() {}

  public static Experiment experiment() {
    return new TimedExperiment(
        ClusterSetup.activePassive(Optional.empty()),
        List.of(
            new TimedExperiment.Variant(
                "leader, kill -9: longest gap in acknowledged writes",
                ttl -> TimeBounds.median(2 * TimeBounds.MAX_ELECTION_MILLIS),
                trialCluster -> trial(trialCluster, trialCluster.cluster()::kill9, leader -> {})),
            new TimedExperiment.Variant(
                "leader, SIGSTOP: longest gap in acknowledged writes",
                ttl -> TimeBounds.NONE,
                trialCluster ->
                    trial(
                        trialCluster,
                        trialCluster.cluster()::freeze,
                        trialCluster.cluster()::releaseAll))));
  }

  /** An action on one coordinator. */
  private interface CoordinatorAction {
    void apply(int coordinator);
  }

  private static TrialResult trial(
      TrialCluster trialCluster, CoordinatorAction inject, CoordinatorAction repair)
      throws InterruptedException {
    UnaffectedMembers allMembers = new UnaffectedMembers(trialCluster.members());
    int leader = trialCluster.cluster().awaitLeader(TrialCluster.TIMEOUT);
    if (trialCluster.status().getGroupsList().stream()
        .noneMatch(group -> group.getName().equals(AcknowledgedWrites.GROUP))) {
      trialCluster.createGroup(AcknowledgedWrites.GROUP);
    }
    try (AcknowledgedWrites writes =
        AcknowledgedWrites.start(
            trialCluster.cluster(), leader, trialCluster.status().getRevision())) {
      Await.until("the first writes", TrialCluster.TIMEOUT, () -> writes.count() >= 20);
      long lost = System.nanoTime();
      inject.apply(leader);
      long watched = lost + TimeUnit.MILLISECONDS.toNanos(trialCluster.ttlMillis()) + WATCHED_NANOS;
      Await.until("the TTL to pass", TrialCluster.TIMEOUT, () -> System.nanoTime() - watched >= 0);
      Await.until(
          "writes after the loss of the leader",
          TrialCluster.TIMEOUT,
          () -> writes.hasAcknowledgedSince(lost + SETTLE_TIME.toNanos()));
      repair.apply(leader);
      long repairedNanos = System.nanoTime();
      Await.until(
          "the cluster to settle",
          TrialCluster.TIMEOUT,
          () -> System.nanoTime() - repairedNanos >= SETTLE_TIME.toNanos());
      List<String> violations = new ArrayList<>(trialCluster.violations());
      violations.addAll(allMembers.roleChanges());
      return TrialResult.of(writes.longestGapNanos(lost), writes.count() + " writes", violations);
    }
  }
}
