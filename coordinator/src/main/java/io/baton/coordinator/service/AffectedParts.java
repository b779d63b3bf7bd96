package io.baton.coordinator.service;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.policy.PlacementExplanation;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The slots and members of a group that a batch of events touched. The events only identify what changed; the values are read from the current state. An instance is used for one call, on the core thread.
 */
final class AffectedParts {
  private final ClusterState state;
  private final @Nullable Group group;
  private final TreeSet<Integer> slots = new TreeSet<>();
  private final TreeSet<String> members = new TreeSet<>();
  private boolean outline;

  AffectedParts(ClusterState state, String groupName, List<HistoryEvent> events) {
    this.state = state;
    this.group = state.group(groupName);
    for (HistoryEvent event : events) {
      if (event.group().isEmpty() || event.group().equals(groupName)) {
        add(event);
      }
    }
  }

  private void add(HistoryEvent event) {
    switch (event.type().picture()) {
      case OUTLINE -> outline = true;
      case SLOT -> slots.add(event.slot());
      case MEMBER -> members.add(event.member());
      case MEMBERS_OF_HOST -> addMembersOf(event.details().get("host"));
      case NOTHING -> {}
    }
  }

  private void addMembersOf(@Nullable String host) {
    Stream<Member> all = group == null ? Stream.empty() : group.members().values().stream();
    all.filter(member -> member.site().host().equals(host)).forEach(m -> members.add(m.id()));
  }

  /**
   * Returns the current values of everything that was touched, split into chunks. The list is empty if nothing was touched.
   * @param more whether more updates must follow these before the watcher's view is complete
   */
  List<GroupViewUpdate.Update> news(boolean more) {
    if (group == null) {
      return outline ? List.of(deleted(more)) : List.of();
    }
    List<GroupViewUpdate.Update> parts = new ArrayList<>();
    Iterator<Integer> nextSlot = slots.iterator();
    Iterator<String> nextMember = members.iterator();
    boolean untold = outline;
    while (untold || nextSlot.hasNext() || nextMember.hasNext()) {
      Part part = new Part(group);
      while (!part.room.isFull() && nextSlot.hasNext()) {
        part.add(nextSlot.next());
      }
      while (!part.room.isFull() && nextMember.hasNext()) {
        part.add(nextMember.next());
      }
      boolean last = !nextSlot.hasNext() && !nextMember.hasNext();
      parts.add(part.news(untold, more || !last));
      untold = false;
    }
    return parts;
  }

  /**
   * Returns the update for a deleted group. It lists no slots or members, because its leases and memberships have already ended.
   */
  private GroupViewUpdate.Update deleted(boolean more) {
    return new GroupViewUpdate.Update(
        state.revision(),
        more,
        true,
        new GroupViewUpdate.Things(null, List.of(), List.of()),
        List.of(),
        List.of());
  }

  private final class Part {
    private final Group from;
    private final ViewChunkBudget room = new ViewChunkBudget();
    private final List<Lease> actives = new ArrayList<>();
    private final List<Integer> free = new ArrayList<>();
    private final List<GroupViewUpdate.Present> present = new ArrayList<>();
    private final List<String> gone = new ArrayList<>();

    Part(Group from) {
      this.from = from;
    }

    void add(int slot) {
      Lease lease = from.lease(slot);
      room.takeSmall();
      if (lease == null) {
        free.add(slot);
      } else {
        actives.add(lease);
      }
    }

    void add(String id) {
      Member member = from.member(id);
      if (member == null) {
        gone.add(id);
        room.takeSmall();
      } else {
        room.take(member);
        present.add(
            new GroupViewUpdate.Present(member, PlacementExplanation.drained(state, from, member)));
      }
    }

    GroupViewUpdate.Update news(boolean withOutline, boolean more) {
      return new GroupViewUpdate.Update(
          state.revision(),
          more,
          false,
          new GroupViewUpdate.Things(withOutline ? from.info() : null, actives, present),
          free,
          gone);
    }
  }
}
