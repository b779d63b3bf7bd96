package io.baton.simulation.tracking;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.model.Candidate;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.invariant.DelaysAreRespected;
import io.baton.simulation.invariant.EnoughStayActive;
import io.baton.simulation.invariant.HostsDrainSequentially;
import io.baton.simulation.invariant.Invariant;
import io.baton.simulation.invariant.OnlyOperatorsCrossZones;
import io.baton.simulation.invariant.PolicyIsRespected;

/**
 * Forwards events to the policy invariants, together with the group spec that applies to each
 * event.
 */
public final class PolicyTracker {
  private final PolicyIsRespected grantPolicy = new PolicyIsRespected();
  private final DelaysAreRespected delays = new DelaysAreRespected();
  private final HostsDrainSequentially hostDrains = new HostsDrainSequentially();
  private final EnoughStayActive minActive = new EnoughStayActive();
  private final OnlyOperatorsCrossZones zones = new OnlyOperatorsCrossZones();

  public Invariant grantPolicy() {
    return grantPolicy;
  }

  public Invariant delays() {
    return delays;
  }

  public Invariant hostDrains() {
    return hostDrains;
  }

  public Invariant minActive() {
    return minActive;
  }

  public Invariant zones() {
    return zones;
  }

  /** Forwards a command that a leader adds to a round. */
  public void onProposal(Command command, ClusterState state, SimulatedCluster cluster) {
    delays.onProposal(command, state, cluster);
  }

  /**
   * Forwards a history event when it is first applied.
   *
   * @param state the state after the event's round
   */
  public void onEvent(HistoryEvent event, ClusterState state, SimulatedCluster cluster) {
    Group group = state.group(event.group());
    event.candidates().stream().map(Candidate::rule).forEach(cluster.coverage()::recordRule);
    GroupSpec spec = cluster.observer().roster().spec(event.group());
    Member member = group == null ? null : group.member(event.member());
    String host = member == null ? "" : member.site().host();
    grantPolicy.onEvent(event, spec, host, cluster);
    hostDrains.onEvent(event, host, cluster);
    minActive.onEvent(event, spec, host, cluster);
    if (group != null) {
      delays.observeSlot(event, group);
    }
    delays.onEvent(event, spec, cluster);
    zones.onEvent(event, group, cluster);
  }

  /** Continues from a restored backup. */
  public void onRestored(ClusterState restored, SimulatedCluster cluster) {
    RestoredEvents.of(restored, cluster).forEach(event -> onEvent(event, restored, cluster));
    restored.groups().values().forEach(zones::onRestored);
    restored.groups().values().forEach(delays::onRestored);
  }
}
