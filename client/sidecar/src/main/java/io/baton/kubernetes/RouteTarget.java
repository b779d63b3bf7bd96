package io.baton.kubernetes;

import io.baton.agent.ActiveMember;
import io.baton.agent.watch.GroupSnapshot;
import java.util.Optional;
import java.util.Set;

/**
 * Where a route should lead, according to one view of a group.
 *
 * @param members the IDs of all members that are present
 */
record RouteTarget(RouteStamp stamp, Optional<ActiveMember> active, Set<String> members) {
  static RouteTarget of(GroupSnapshot group, int slot, String clusterId) {
    Optional<ActiveMember> active = group.ownerOf(slot);
    long epoch = active.map(ActiveMember::epoch).orElse(0L);
    return new RouteTarget(
        new RouteStamp(group.group() + "/" + slot, clusterId, group.revision(), epoch),
        active,
        group.members().keySet());
  }
}
