package io.baton.jepsen.trials.coordinator;

import io.baton.jepsen.cluster.Await;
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

  private static final Duration CALM = Duration.ofSeconds(1);

  private LeaderLossTrial() {}

  public static Experiment experiment() {
    return new TimedExperiment(
        ClusterSetup.activePassive(Optional.empty()),
        List.of(
            new TimedExperiment.Variant(
                "leader, kill -9: longest gap in acknowledged writes",
                ttl -> TimeBounds.median(1_200),
                stage -> trial(stage, stage.cluster()::kill9, leader -> {})),
            new TimedExperiment.Variant(
                "leader, SIGSTOP: longest gap in acknowledged writes",
                ttl -> TimeBounds.NONE,
                stage -> trial(stage, stage.cluster()::hold, stage.cluster()::releaseAll))));
  }

  /** An action on one coordinator. */
  private interface Deed {
    void to(int coordinator);
  }

  private static TrialResult trial(TrialCluster stage, Deed lose, Deed bringBack)
      throws InterruptedException {
    UnaffectedMembers everybody = new UnaffectedMembers(stage.members());
    int leader = stage.cluster().awaitLeader(TrialCluster.PATIENCE);
    if (stage.status().getGroupsList().stream()
        .noneMatch(group -> group.getName().equals(AcknowledgedWrites.GROUP))) {
      stage.createGroup(AcknowledgedWrites.GROUP);
    }
    try (AcknowledgedWrites writes =
        AcknowledgedWrites.start(stage.cluster(), leader, stage.status().getRevision())) {
      Await.until("the first writes", TrialCluster.PATIENCE, () -> writes.count() >= 20);
      long lost = System.nanoTime();
      lose.to(leader);
      long watched = lost + TimeUnit.MILLISECONDS.toNanos(stage.ttlMillis()) + WATCHED_NANOS;
      Await.until("the TTL to pass", TrialCluster.PATIENCE, () -> System.nanoTime() - watched >= 0);
      Await.until(
          "writes after the loss of the leader",
          TrialCluster.PATIENCE,
          () -> writes.anySince(lost + CALM.toNanos()));
      bringBack.to(leader);
      long back = System.nanoTime();
      Await.until(
          "the cluster to settle",
          TrialCluster.PATIENCE,
          () -> System.nanoTime() - back >= CALM.toNanos());
      List<String> broken = new ArrayList<>(stage.broken());
      broken.addAll(everybody.disturbed());
      return TrialResult.of(writes.longestGapNanos(lost), writes.count() + " writes", broken);
    }
  }
}
