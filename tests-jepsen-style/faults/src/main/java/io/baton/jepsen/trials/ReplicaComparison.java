package io.baton.jepsen.trials;

import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.ReplicaComparator;
import io.baton.proto.v1.GetStatusResponse;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/** Compares the states of coordinators, and logs the result. */
public final class ReplicaComparison {
  private ReplicaComparison() {}

  /**
   * Waits until the given coordinators have applied the same log entry, and compares their states
   * with {@link ReplicaComparator}.
   *
   * @throws IllegalStateException if they do not reach the same entry in time
   */
  public static void compare(
      LocalCluster cluster, Collection<Integer> nodes, Duration timeout, TrialLog log)
      throws InterruptedException {
    List<GetStatusResponse> statuses = ReplicaComparator.atSameIndex(cluster, nodes, timeout);
    String summary = ReplicaComparator.describe(statuses);
    if (!ReplicaComparator.areEqual(statuses)) {
      log.recordViolation(
          "states differ at entry %d: %s", statuses.get(0).getAppliedIndex(), summary);
    }
    log.print(
        "  state hashes at entry %d, revision %d: %s",
        statuses.get(0).getAppliedIndex(), statuses.get(0).getRevision(), summary);
  }
}
