package io.baton.jepsen.workload;

import io.baton.jepsen.history.HistoryFile;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * The cluster that the workloads run against. Thread-safe.
 *
 * @param coordinators supplies the coordinators that currently belong to the cluster, whether or
 *     not they are running
 * @param highestRevision the highest revision that any client has seen
 */
public record TargetCluster(
    Supplier<List<TargetCoordinator>> coordinators,
    AtomicLong highestRevision,
    HistoryFile history) {
  /** Records a revision that a client received. */
  void recordRevision(long revision) {
    highestRevision.accumulateAndGet(revision, Math::max);
  }
}
