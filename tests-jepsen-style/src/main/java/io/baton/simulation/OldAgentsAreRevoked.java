package io.baton.simulation;

import io.baton.coordinator.state.FeatureLevel;
import io.baton.coordinator.state.HistoryEvent;

/** An agent from before feature level 3 gets a revocation: it would not see a release request. */
final class OldAgentsAreRevoked extends Invariant {
  /** A move begins; {@code agentLevel} is the feature level that the holder's release knows. */
  void moved(HistoryEvent event, LeaseStory lease, int agentLevel, int clusterLevel, World world) {
    boolean requested = event.type() == HistoryEvent.Type.LEASE_RELEASE_REQUESTED;
    if (requested && Math.min(agentLevel, clusterLevel) < FeatureLevel.THIRD) {
      violated(
          "a release of %s is requested, but its agent is at level %d and the cluster at %d"
              .formatted(lease, agentLevel, clusterLevel));
    }
    if (!requested && Moves.isPlanned(event.cause())) {
      boolean raised = clusterLevel >= FeatureLevel.THIRD;
      boolean current = agentLevel >= FeatureLevel.THIRD;
      world.covered(Case.FIRST_AGENT_REVOKED, raised && agentLevel == FeatureLevel.FIRST);
      world.covered(Case.SECOND_AGENT_REVOKED, raised && agentLevel == FeatureLevel.SECOND);
      world.covered(Case.REVOKED_AT_FIRST_LEVEL, current && clusterLevel == FeatureLevel.FIRST);
      world.covered(Case.REVOKED_AT_SECOND_LEVEL, current && clusterLevel == FeatureLevel.SECOND);
    }
  }
}
