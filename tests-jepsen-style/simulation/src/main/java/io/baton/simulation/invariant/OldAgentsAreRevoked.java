package io.baton.simulation.invariant;

import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.tracking.LeaseHistory;
import io.baton.simulation.tracking.LeaseMoveClassifier;

/**
 * Checks that an agent from before feature level 3 receives a revocation, because it would ignore a
 * release request.
 */
public final class OldAgentsAreRevoked extends Invariant {
  /**
   * Checks the start of a move.
   *
   * @param agentLevel the feature level that the holder's version supports
   */
  public void onMoveStarted(
      HistoryEvent event,
      LeaseHistory lease,
      int agentLevel,
      int clusterLevel,
      SimulatedCluster cluster) {
    boolean requested = event.type() == HistoryEvent.Type.LEASE_RELEASE_REQUESTED;
    if (requested && Math.min(agentLevel, clusterLevel) < FeatureLevel.THIRD) {
      recordViolation(
          "a release of %s is requested, but its agent is at level %d and the cluster at %d"
              .formatted(lease, agentLevel, clusterLevel));
    }
    if (!requested && LeaseMoveClassifier.isPlanned(event.cause())) {
      boolean raised = clusterLevel >= FeatureLevel.THIRD;
      boolean current = agentLevel >= FeatureLevel.THIRD;
      cluster.recordCase(
          CoverageCase.FIRST_AGENT_REVOKED, raised && agentLevel == FeatureLevel.FIRST);
      cluster.recordCase(
          CoverageCase.SECOND_AGENT_REVOKED, raised && agentLevel == FeatureLevel.SECOND);
      cluster.recordCase(
          CoverageCase.REVOKED_AT_FIRST_LEVEL, current && clusterLevel == FeatureLevel.FIRST);
      cluster.recordCase(
          CoverageCase.REVOKED_AT_SECOND_LEVEL, current && clusterLevel == FeatureLevel.SECOND);
    }
  }
}
