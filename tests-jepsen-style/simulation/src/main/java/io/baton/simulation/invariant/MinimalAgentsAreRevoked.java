package io.baton.simulation.invariant;

import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.tracking.LeaseHistory;
import io.baton.simulation.tracking.LeaseMoveClassifier;

/** Checks that no release request goes to an agent that would ignore it. */
public final class MinimalAgentsAreRevoked extends Invariant {
  /** Checks the start of a move from an agent that does not handle release requests. */
  public void onMoveStarted(HistoryEvent event, LeaseHistory lease, SimulatedCluster cluster) {
    if (event.type() == HistoryEvent.Type.LEASE_RELEASE_REQUESTED) {
      recordViolation("a release of " + lease + " is requested, but its agent would ignore that");
    }
    cluster.recordCase(
        CoverageCase.MINIMAL_AGENT_REVOKED, LeaseMoveClassifier.isPlanned(event.cause()));
  }
}
