package io.baton.simulation.invariant;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.SimSlot;
import io.baton.simulation.platform.SimScheduler;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that configured delays are respected. A delay that the state machine started must not end
 * early, even across leader changes. A slot must not be granted during its lock delay, in which its
 * last holder may still be writing.
 */
public final class DelaysAreRespected extends Invariant {
  /** The tolerance for clocks, which run up to 0.5% fast. */
  private static final double CLOCK_TOLERANCE = 0.99;

  /** The time at which each revision was first applied. */
  private final Map<Long, Long> appliedAt = new HashMap<>();

  private final Map<SimSlot, Long> lockDelayEnds = new HashMap<>();

  /** Checks a command that a leader adds to a round. */
  public void onProposal(Command command, ClusterState state, SimulatedCluster cluster) {
    if (command instanceof LeaderCommand.WaitOver over && cluster.isWithinDriftBound()) {
      for (PendingDelay wait : state.pendingDelays()) {
        if (wait.revision() == over.revision()
            && wait.kind() == over.kind()
            && wait.group().equals(over.group())) {
          checkElapsed(wait, cluster);
        }
      }
    }
  }

  private void checkElapsed(PendingDelay wait, SimulatedCluster cluster) {
    long begun = appliedAt.getOrDefault(wait.revision(), 0L);
    long waited = cluster.scheduler().now() - begun;
    cluster.recordCase(CoverageCase.WAIT_OVER);
    if (waited < wait.millis() * SimScheduler.MILLI * CLOCK_TOLERANCE) {
      recordViolation(
          "the leader proposed to end "
              + wait
              + " after only "
              + waited / SimScheduler.MILLI
              + " ms");
    }
  }

  /**
   * Checks a history event when it is first applied.
   *
   * @param spec the spec of the event's group
   */
  public void onEvent(HistoryEvent event, GroupSpec spec, SimulatedCluster cluster) {
    long now = cluster.scheduler().now();
    appliedAt.put(event.revision(), now);
    SimSlot slot = new SimSlot(event.group(), event.slot());
    switch (event.type()) {
      case LEASE_ENDED ->
          onLeaseEnded(event, slot, now + minimumNanos(spec.failover().lockDelayMillis()));
      case LEASE_GRANTED -> onLeaseGranted(slot, cluster);
      case GROUP_REMOVED -> lockDelayEnds.keySet().removeIf(s -> s.group().equals(event.group()));
      default -> {}
    }
  }

  /** Forgets the lock delays of the lost cluster. */
  public void onRestored() {
    lockDelayEnds.clear();
  }

  private static long minimumNanos(long millis) {
    return (long) (millis * SimScheduler.MILLI * CLOCK_TOLERANCE);
  }

  private void onLeaseEnded(HistoryEvent event, SimSlot slot, long until) {
    lockDelayEnds.remove(slot);
    // The manual waives the delay only if the holder has reported its stop.
    if (event.cause() != ChangeCause.STOPPED) {
      lockDelayEnds.put(slot, until);
    }
  }

  private void onLeaseGranted(SimSlot slot, SimulatedCluster cluster) {
    long now = cluster.scheduler().now();
    Long from = lockDelayEnds.remove(slot);
    cluster.recordCase(CoverageCase.GRANTED_AFTER_LOCK_DELAY, from != null);
    if (from != null && now < from && cluster.isWithinDriftBound()) {
      recordViolation(
          slot
              + " was granted "
              + (from - now) / SimScheduler.MILLI
              + " ms before the end of its lock delay");
    }
  }
}
