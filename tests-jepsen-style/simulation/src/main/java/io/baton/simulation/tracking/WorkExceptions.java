package io.baton.simulation.tracking;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.OperatingState;
import io.baton.coordinator.state.model.Rollout;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.Preference;
import io.baton.files.internal.MetadataKeys;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.fault.WorkFlaw;
import io.baton.simulation.node.SimSlot;
import io.baton.simulation.platform.SimScheduler;

/**
 * The cases in which the manual keeps a slot from a member that could work. They rest on facts that
 * an operator can see, and call none of the production rules. simulation.md lists them.
 */
public final class WorkExceptions {
  private final SimulatedCluster cluster;
  private final Roster roster;
  private final Probations probations;

  public WorkExceptions(SimulatedCluster cluster, Roster roster, Probations probations) {
    this.cluster = cluster;
    this.roster = roster;
    this.probations = probations;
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

  /** Returns whether the work of a shard has failed, so that its next attempt may have to wait. */
  public static boolean isRetried(Group group, int index) {
    Slot slot = group.slots().get(index);
    return slot != null && slot.failures() != null;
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
    return (roster.isDrained(name, id) && !probations.isOwedTo(new SimSlot(name, index), id))
        || Roster.hasNegativePriority(spec, id)
        || (spec.preference().maxLag() != Preference.ANY_LAG && hasPositions(state, group))
        || !roster.isAllowedByPeers(name, id)
        || (slot != null && !ExpectedGrants.isInReach(state, spec, slot, member))
        || staysDespiteCheck(group, member);
  }

  /** A holder whose check fails may still work in part, so it is not replaced at any price. */
  private boolean staysDespiteCheck(Group group, Member standby) {
    GroupSpec spec = group.info().spec();
    return (spec.mode().isSharded() ? spec.minActive() > 1 : standby.startFailed())
        && cluster.memberships(group.info().name()).stream()
            .anyMatch(each -> each.failures().failsCheck());
  }

  /** Returns whether a member whose work keeps failing in this way may outrank the standby. */
  public boolean mayRankLower(Group group, SimSlot slot, String id, WorkFlaw.Kind failure) {
    boolean regainsShare = group.info().spec().mode().isSharded() && failure == WorkFlaw.Kind.DIES;
    return !isDrainedFormerHolder(slot, id) && (regainsShare || hasObstacle(group, id));
  }

  /** Returns whether a group forgets its members' failures if it has none for so long. */
  public boolean forgetsFailures(Group group, SimSlot slot, String standby, long nanos) {
    long window = group.info().spec().failover().flapWindowMillis();
    return !isDrainedFormerHolder(slot, standby) && nanos / SimScheduler.MILLI > window * 9 / 10;
  }

  /** Returns the standby's own recent failures, which another member must first exceed. */
  public int failuresOf(Group group, SimSlot slot, String id) {
    return isDrainedFormerHolder(slot, id)
        ? 0
        : group.info().operating().failures().getOrDefault(id, 0);
  }

  private boolean isDrainedFormerHolder(SimSlot slot, String id) {
    return roster.isDrained(slot.group(), id) && probations.isOwedTo(slot, id);
  }

  static boolean hasObstacle(Group group, String id) {
    Member member = group.member(id);
    String rollout = member == null ? "" : member.metadata().getOrDefault(MetadataKeys.ROLLOUT, "");
    return member != null
        && (member.startFailed()
            || member.obstacle() != null
            || group
                .info()
                .operating()
                .rollouts()
                .contains(new Rollout(rollout, Rollout.State.FAILED)));
  }

  private static boolean hasPositions(ClusterState state, Group group) {
    return group.members().values().stream()
        .map(member -> state.requireSession(member.session()).progress(group.info().name()))
        .anyMatch(progress -> progress.position() > 0);
  }
}
