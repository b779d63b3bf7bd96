package io.baton.simulation.tracking;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.OperatingState;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.Preference;
import io.baton.simulation.SimulatedCluster;

/**
 * The cases in which the manual keeps a slot from a member that could work. They rest on facts that
 * an operator can see, and call none of the production rules. simulation.md lists them.
 */
public final class WorkExceptions {
  private final SimulatedCluster cluster;
  private final Roster roster;
  private final TriedMembers tried;

  public WorkExceptions(SimulatedCluster cluster, Roster roster, TriedMembers tried) {
    this.cluster = cluster;
    this.tried = tried;
    this.roster = roster;
  }

  /** Returns whether a pause, manual failover or an exhausted flap budget stops all failovers. */
  public static boolean waitsForOperator(ClusterState state, Group group) {
    OperatingState operating = group.info().operating();
    FailoverPolicy policy = group.info().spec().failover();
    return state.cluster().pause() != null
        || operating.pause() != null
        || policy.kind() != FailoverPolicy.Kind.AUTOMATIC
        || operating.isFlapping()
        || (policy.flapBudget() > 0 && operating.failovers().size() >= policy.flapBudget());
  }

  /** Returns whether the slot may wait for another try of the member on which it has failed. */
  public boolean isRetried(Group group, int index, String standby) {
    Slot slot = group.slots().get(index);
    return (slot != null && slot.failures() != null)
        || tried.mayBeMarked(group.info().name(), standby);
  }

  /** Returns whether the member must not get the slot. */
  public boolean excludes(ClusterState state, Group group, int index, String id) {
    String name = group.info().name();
    GroupSpec spec = group.info().spec();
    Member member = group.member(id);
    Slot slot = group.slots().get(index);
    if (member == null) {
      return false;
    }
    return roster.isDrained(name, id)
        || Roster.hasNegativePriority(spec, id)
        || (spec.preference().maxLag() != Preference.ANY_LAG && hasPositions(state, group))
        || !roster.isAllowedByPeers(name, id)
        || (slot != null && !ExpectedGrants.isInReach(state, spec, slot, member))
        || staysDespiteCheck(group, member);
  }

  /** A holder whose check fails is not stopped for a member that has failed too. */
  private boolean staysDespiteCheck(Group group, Member standby) {
    GroupSpec spec = group.info().spec();
    return ((spec.mode().isSharded() && spec.minActive() > 1)
            || tried.mayBeMarked(group.info().name(), standby.id()))
        && cluster.memberships(group.info().name()).stream()
            .anyMatch(each -> each.failures().failsCheck());
  }

  private static boolean hasPositions(ClusterState state, Group group) {
    return group.members().values().stream()
        .map(member -> state.requireSession(member.session()).progress(group.info().name()))
        .anyMatch(progress -> progress.position() > 0);
  }
}
