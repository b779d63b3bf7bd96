package io.baton.simulation.invariant;

import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimCoordinator;
import io.baton.simulation.platform.SimScheduler;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that a ready leader that cannot commit, because no majority responds, steps down within
 * one maximum election timeout (protocol rule 10). Raft alone would take up to two. The bound does
 * not apply while the leader is short of CPU time.
 */
public final class IsolatedLeaderStepsDown extends Invariant {
  /**
   * The time allowed for the step-down. It is measured from the last response of a majority, or
   * from the last commit if the leader's own disk was slower than the responses. It consists of the
   * election timeout, two ticks until an idle leader has a round in flight, one tick to detect the
   * stall, and a margin for a slow clock.
   */
  private static final long BOUND_NANOS = (2 * 100 + 600 + 100 + 20) * SimScheduler.MILLI;

  /** The minimum interval between two step-downs of the same coordinator. */
  private static final long STEP_DOWN_INTERVAL_NANOS = SimScheduler.SECOND;

  private final Map<SimCoordinator, Long> measuredFrom = new HashMap<>();

  /** Records that a leader has become ready. */
  public void onLeaderReady(SimCoordinator leader, long now) {
    measuredFrom.put(leader, now + STEP_DOWN_INTERVAL_NANOS - BOUND_NANOS);
  }

  /** Checks one coordinator. Called periodically. */
  public void check(SimCoordinator coordinator, SimulatedCluster cluster) {
    long now = cluster.scheduler().now();
    if (!coordinator.process().isRunning()
        || coordinator.cpuShortage().isActive()
        || !coordinator.isReady()
        || coordinator.state().sessions().isEmpty()) {
      measuredFrom.put(coordinator, now);
      return;
    }
    long lastSuccess = coordinator.raft().lastSuccessAt();
    long isolatedNanos = now - Math.max(lastSuccess, measuredFrom.getOrDefault(coordinator, 0L));
    cluster.recordCase(CoverageCase.DEAF_LEADER, isolatedNanos > BOUND_NANOS / 2);
    if (isolatedNanos > BOUND_NANOS && cluster.isWithinDriftBound()) {
      recordViolation(
          coordinator.id()
              + " is still the leader, although no majority has responded for "
              + isolatedNanos / SimScheduler.MILLI
              + " ms");
    }
  }
}
