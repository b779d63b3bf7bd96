package io.baton.simulation.node;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.coordinator.state.Group;
import io.baton.simulation.Feature;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.invariant.OtherSlotsAreServed;
import io.baton.simulation.platform.SimScheduler;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The slots and deployments of {@link Feature#BAD_SLOTS}. The slots recover when the faults end.
 */
public final class BadSlots {
  public static final int SLOTS = 48;

  /** Three such slots in one call exceed the promote deadline. */
  private static final long SLOW_NANOS = 2 * SimScheduler.SECOND;

  private static final long FAST_NANOS = 5 * SimScheduler.MILLI;
  private static final long POLL_NANOS = 200 * SimScheduler.MILLI;

  private final SimulatedCluster cluster;
  private final OtherSlotsAreServed invariant;
  private boolean deploying;

  public BadSlots(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.invariant = new OtherSlotsAreServed(cluster, this);
  }

  public OtherSlotsAreServed invariant() {
    return invariant;
  }

  /** Returns whether the lease is for a slot of a group that has bad and slow slots. */
  boolean affect(LeaseLifecycle lease) {
    return cluster.has(Feature.BAD_SLOTS)
        && !cluster.isSettling()
        && cluster.coordinators().stream()
            .map(each -> each.state().group(lease.group()))
            .anyMatch(BadSlots::isSharded);
  }

  private static boolean isSharded(@Nullable Group group) {
    return group != null && group.info().spec().mode().isSharded();
  }

  /** Returns whether the slot cannot be opened on any member. */
  public boolean isBad(int slot) {
    return Math.floorMod(slot - cluster.seed(), 17) == 0;
  }

  /** Returns how long it takes to open the slot, or to fail. */
  long openNanos(int slot) {
    return slot % 8 == 2 ? SLOW_NANOS : FAST_NANOS;
  }

  /** Returns how long one member needs to open all slots. */
  public long totalOpenNanos() {
    return IntStream.range(0, SLOTS).mapToLong(this::openNanos).sum();
  }

  /**
   * Restarts the members of one of the agent's groups one by one, each once the previous one is
   * back.
   */
  public void deploy(SimAgent any, long downNanos) {
    if (!deploying) {
      deploying = true;
      restartFirst(cluster.members(any.randomGroup()), downNanos);
    }
  }

  private void restartFirst(List<SimAgent> remaining, long downNanos) {
    if (remaining.isEmpty() || cluster.isSettling()) {
      deploying = false;
      return;
    }
    SimAgent first = remaining.get(0);
    invariant.onRestart(first);
    first.close();
    cluster
        .scheduler()
        .after(
            downNanos,
            () -> {
              first.restartWhenClosed();
              continueWhenBack(remaining, downNanos);
            });
  }

  private void continueWhenBack(List<SimAgent> remaining, long downNanos) {
    SimAgent first = remaining.get(0);
    if (cluster.isSettling() || (first.joined() && !first.isClosing())) {
      restartFirst(remaining.subList(1, remaining.size()), downNanos);
    } else {
      cluster.scheduler().after(POLL_NANOS, () -> continueWhenBack(remaining, downNanos));
    }
  }
}
