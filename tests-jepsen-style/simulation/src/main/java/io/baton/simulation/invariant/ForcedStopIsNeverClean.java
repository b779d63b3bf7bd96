package io.baton.simulation.invariant;

import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.node.LeaseWork;
import io.baton.simulation.tracking.LeaseHistory;

/**
 * Checks that the history records a stop as clean only if the holder reported it, and none of its
 * work was interrupted, failed or was stopped by force.
 */
public final class ForcedStopIsNeverClean extends Invariant {
  public void onLeaseEnded(HistoryEvent event, LeaseHistory lease, SimulatedCluster cluster) {
    String stop = event.details().getOrDefault("stop", "");
    LeaseWork work = lease.work;
    boolean cutShort = work != null && work.cutShort;
    cluster.recordCase(CoverageCase.CLEAN_STOP, stop.equals("clean"));
    cluster.recordCase(CoverageCase.FORCED_STOP, stop.equals("forced") && cutShort);
    if (stop.equals("clean") && (cutShort || event.cause() != ChangeCause.STOPPED)) {
      recordViolation(
          "the stop of %s is recorded as clean, but %s"
              .formatted(
                  lease, cutShort ? "its work was cut short" : "it ended with " + event.cause()));
    }
  }
}
