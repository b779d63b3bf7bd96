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
import io.baton.simulation.invariant.PolicyIsRespected;
import java.util.HashMap;
import java.util.Map;

/**
 * Forwards events to the policy invariants, together with the group spec that applies to each event.
 */
public final class PolicyTracker {
  private final PolicyIsRespected orders = new PolicyIsRespected();
  private final DelaysAreRespected delays = new DelaysAreRespected();
  private final HostsDrainSequentially turns = new HostsDrainSequentially();
  private final EnoughStayActive enough = new EnoughStayActive();
  private final Map<String, GroupSpec> specs = new HashMap<>();

  public Invariant orders() {
    return orders;
  }

  public Invariant delays() {
    return delays;
  }

  public Invariant turns() {
    return turns;
  }

  public Invariant enough() {
    return enough;
  }

  /**
   * Forwards a command that a leader adds to a round.
   */
  public void proposed(Command command, ClusterState state, SimulatedCluster world) {
    delays.proposed(command, state, world);
  }

  /**
   * Forwards a history event when it is first applied.
   * @param state the state after the event's round
   */
  public void happened(HistoryEvent event, ClusterState state, SimulatedCluster world) {
    Group group = state.group(event.group());
    if (group != null) {
      switch (event.type()) {
        case GROUP_CREATED, GROUP_CHANGED -> specs.put(event.group(), group.info().spec());
        default -> {}
      }
    }
    event.candidates().stream().map(Candidate::rule).forEach(world.coverage()::met);
    GroupSpec spec = specs.getOrDefault(event.group(), GroupSpec.DEFAULT);
    Member member = group == null ? null : group.member(event.member());
    String host = member == null ? "" : member.site().host();
    orders.happened(event, spec, host, world);
    turns.happened(event, host, world);
    enough.happened(event, spec, host, world);
    delays.happened(event, spec, world);
  }
}
