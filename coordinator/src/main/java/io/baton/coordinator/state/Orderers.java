package io.baton.coordinator.state;

import org.jspecify.annotations.Nullable;

/** Finds the operator who is responsible for the move of a lease. */
final class Orderers {
  private Orderers() {}

  /**
   * The operator behind a move that begins now, or null if the coordinator decided it by itself.
   *
   * @param current the actor of the command that is being applied
   */
  static @Nullable Actor of(
      ClusterState state, Lease lease, Cause cause, String target, Actor current) {
    Actor earlier = standing(state, state.groupThatExists(lease.group()), lease, cause, target);
    return earlier == null && (cause.isOrder() || cause == Cause.GROUP_DELETED) ? current : earlier;
  }

  /** The operator whose earlier order, a waiting switchover or a drain, this move carries out. */
  static @Nullable Actor standing(
      ClusterState state, Group group, Lease lease, Cause cause, String target) {
    if (cause == Cause.DRAINED) {
      return drainedBy(state, group, lease.member());
    }
    Slot slot = group.slots().get(lease.slot());
    Slot.Planned planned = slot == null ? null : slot.planned();
    return cause == Cause.SWITCHOVER && planned != null && planned.isFor(target)
        ? planned.actor()
        : null;
  }

  private static @Nullable Actor drainedBy(ClusterState state, Group group, String id) {
    Drain own = group.info().operating().drained().get(id);
    Member member = group.member(id);
    HostDrain host = member == null ? null : state.hostDrains().get(member.site().host());
    return own != null ? own.actor() : host == null ? null : host.drain().actor();
  }
}
