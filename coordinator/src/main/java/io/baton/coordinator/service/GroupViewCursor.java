package io.baton.coordinator.service;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.policy.PlacementExplanation;
import java.util.ArrayList;
import java.util.List;

/**
 * Iterates over a group's view in chunks. The cursor stores only its position, so the state may change between two chunks. The caller makes up for that by processing the events that were applied after the first chunk.
 */
final class GroupViewCursor {
  private final String groupName;
  private int nextSlot;
  private String afterMember = "";
  private boolean ended;

  GroupViewCursor(String groupName) {
    this.groupName = groupName;
  }

  boolean ended() {
    return ended;
  }

  /**
   * Returns the next chunk. The chunks contain the group's outline, then its held slots in order, and then its members in order.
   */
  GroupViewUpdate.Things next(ClusterState state) {
    Group group = state.group(groupName);
    if (group == null) {
      ended = true;
      return new GroupViewUpdate.Things(null, List.of(), List.of());
    }
    boolean first = nextSlot == 0 && afterMember.isEmpty();
    ViewChunkBudget room = new ViewChunkBudget();
    List<Lease> actives = actives(group, room);
    List<GroupViewUpdate.Present> members = members(state, group, room);
    ended = !room.isFull();
    return new GroupViewUpdate.Things(first ? group.info() : null, actives, members);
  }

  private List<Lease> actives(Group group, ViewChunkBudget room) {
    List<Lease> actives = new ArrayList<>();
    for (Slot slot : group.slots().tailMap(nextSlot).values()) {
      if (room.isFull()) {
        break;
      }
      nextSlot = slot.index() + 1;
      Lease lease = slot.lease();
      if (lease != null) {
        actives.add(lease);
        room.takeSmall();
      }
    }
    return actives;
  }

  private List<GroupViewUpdate.Present> members(
      ClusterState state, Group group, ViewChunkBudget room) {
    List<GroupViewUpdate.Present> members = new ArrayList<>();
    for (Member member : group.members().tailMap(afterMember).values()) {
      if (room.isFull()) {
        break;
      }
      if (!member.id().equals(afterMember)) {
        members.add(
            new GroupViewUpdate.Present(
                member, PlacementExplanation.drained(state, group, member)));
        afterMember = member.id();
        room.take(member);
      }
    }
    return members;
  }
}
