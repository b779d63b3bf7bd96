package io.baton.coordinator.service.watch;

import io.baton.coordinator.service.GroupViewUpdate;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberLocation;
import io.baton.coordinator.state.policy.ClaimRules;
import io.baton.coordinator.state.policy.PlacementExplanation;
import io.baton.coordinator.state.spec.GroupMode;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The slots and members of a group that a batch of events touched. The events only identify what
 * changed; the values are read from the current state. An instance is used for one call, on the
 * core thread.
 */
final class AffectedParts {
  private final ClusterState state;
  private final @Nullable Group group;
  private final TreeSet<Integer> slots = new TreeSet<>();
  private final TreeSet<String> members = new TreeSet<>();
  private boolean outlineChanged;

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
    switch (event.type().viewPart()) {
      case OUTLINE -> addOutline();
      case SLOT -> slots.add(event.slot());
      case MEMBER -> members.add(event.member());
      case HOLDER -> addHolder(event.member());
      case MEMBERS_OF_HOST -> addMembersOf(MemberLocation::host, event.details().get("host"));
      case MEMBERS_OF_ZONE -> addMembersOf(MemberLocation::zone, event.details().get("zone"));
      case NOTHING -> {}
    }
  }

  /** The spec of a replicated group affects how its lease is shown. */
  private void addOutline() {
    outlineChanged = true;
    if (group != null
        && group.info().spec().mode() == GroupMode.ACTIVE_PASSIVE
        && group.hasLeases()) {
      slots.add(0);
    }
  }

  private void addHolder(String member) {
    slots.add(0);
    members.add(member);
  }

  private void addMembersOf(Function<MemberLocation, String> place, @Nullable String name) {
    Stream<Member> all = group == null ? Stream.empty() : group.members().values().stream();
    all.filter(member -> place.apply(member.site()).equals(name)).forEach(m -> members.add(m.id()));
  }

  /**
   * Returns the current values of everything that was touched, split into chunks. The list is empty
   * if nothing was touched.
   *
   * @param more whether more updates must follow these before the watcher's view is complete
   */
  List<GroupViewUpdate.Update> toUpdates(boolean more) {
    if (group == null) {
      return outlineChanged ? List.of(deleted(more)) : List.of();
    }
    List<GroupViewUpdate.Update> chunks = new ArrayList<>();
    Iterator<Integer> nextSlot = slots.iterator();
    Iterator<String> nextMember = members.iterator();
    boolean outlinePending = outlineChanged;
    while (outlinePending || nextSlot.hasNext() || nextMember.hasNext()) {
      Chunk chunk = new Chunk(group);
      while (!chunk.budget.isFull() && nextSlot.hasNext()) {
        chunk.add(nextSlot.next());
      }
      while (!chunk.budget.isFull() && nextMember.hasNext()) {
        chunk.add(nextMember.next());
      }
      boolean last = !nextSlot.hasNext() && !nextMember.hasNext();
      chunks.add(chunk.toUpdates(outlinePending, more || !last));
      outlinePending = false;
    }
    return chunks;
  }

  /**
   * Returns the update for a deleted group. It lists no slots or members, because its leases and
   * memberships have already ended.
   */
  private GroupViewUpdate.Update deleted(boolean more) {
    return new GroupViewUpdate.Update(
        state.revision(),
        more,
        true,
        new GroupViewUpdate.Contents(null, List.of(), List.of()),
        List.of(),
        List.of());
  }

  private final class Chunk {
    private final Group from;
    private final ViewChunkBudget budget = new ViewChunkBudget();
    private final List<Lease> actives = new ArrayList<>();
    private final List<Integer> free = new ArrayList<>();
    private final List<GroupViewUpdate.MemberEntry> present = new ArrayList<>();
    private final List<String> gone = new ArrayList<>();

    Chunk(Group from) {
      this.from = from;
    }

    void add(int slot) {
      Lease lease = ClaimRules.routedLease(state, from, slot);
      budget.takeFixedSizeItem();
      if (lease == null) {
        free.add(slot);
      } else {
        actives.add(lease);
      }
    }

    void add(String id) {
      Member member = ClaimRules.routedMember(state, from, id);
      if (member == null || member.isForOneCommand()) {
        gone.add(id);
        budget.takeFixedSizeItem();
      } else {
        budget.take(member);
        present.add(
            new GroupViewUpdate.MemberEntry(
                member, PlacementExplanation.isDrained(state, from, member)));
      }
    }

    GroupViewUpdate.Update toUpdates(boolean withOutline, boolean more) {
      return new GroupViewUpdate.Update(
          state.revision(),
          more,
          false,
          new GroupViewUpdate.Contents(withOutline ? from.info() : null, actives, present),
          free,
          gone);
    }
  }
}
