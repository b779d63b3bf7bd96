package io.baton.jepsen.trials;

import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.supervised.GroupOperator;
import io.baton.proto.v1.GroupSpec;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures the latency of a plain committed command, which is the baseline for {@link TimeBounds}.
 * The command changes a separate group that has no members. Not thread-safe.
 */
public final class CommandBaseline {
  private static final int SAMPLES = 5;
  private static final long FIRST_VALUE = 20_000;

  private final GroupOperator group;
  private long nextValue = FIRST_VALUE;

  /** Creates the baseline's group in the cluster. */
  public CommandBaseline(LocalCluster cluster) {
    this.group = GroupOperator.create(cluster, "baseline", GroupSpec.getDefaultInstance());
  }

  /** Sends a few commands in sequence, and returns their latencies in milliseconds. */
  public List<Double> sample() {
    // This also finds the leader, so that the search is not timed.
    group.refreshRevision();
    List<Double> millis = new ArrayList<>();
    for (int i = 0; i < SAMPLES; i++) {
      long startNanos = System.nanoTime();
      group.updatePromoteDeadline(nextValue++);
      millis.add((System.nanoTime() - startNanos) / 1e6);
    }
    return millis;
  }
}
