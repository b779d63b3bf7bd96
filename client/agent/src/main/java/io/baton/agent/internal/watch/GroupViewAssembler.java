package io.baton.agent.internal.watch;

import io.baton.agent.ActiveMember;
import io.baton.agent.Readiness;
import io.baton.agent.watch.GroupMember;
import io.baton.agent.watch.GroupSnapshot;
import io.baton.proto.v1.ActiveSlot;
import io.baton.proto.v1.GroupChanges;
import io.baton.proto.v1.GroupOutline;
import io.baton.proto.v1.PresentMember;
import io.baton.proto.v1.WatchGroupResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * Builds the view of a group from a coordinator's watch messages. The messages of an incomplete
 * update are buffered until its last one arrives, so a stream that breaks midway leaves the last
 * complete view intact. Successive views share what has not changed, so the cost of an update does
 * not grow with the group. Not thread-safe.
 */
final class GroupViewAssembler {
  private final String group;
  private final List<WatchGroupResponse> buffered = new ArrayList<>();
  private final Map<Integer, ActiveSlot> leases = new HashMap<>();
  private final Map<String, Set<Integer>> slotsByMember = new HashMap<>();
  private TreePMap<String, GroupMember> members = TreePMap.empty();
  private TreePMap<String, Long> joinRevisions = TreePMap.empty();
  private TreePMap<Integer, ActiveMember> actives = TreePMap.empty();
  private TreePMap<Integer, ActiveMember> releasing = TreePMap.empty();
  private Set<String> touchedMembers = new HashSet<>();
  private Set<Integer> touchedSlots = new HashSet<>();
  private @Nullable GroupOutline outline;
  private long revision;

  GroupViewAssembler(String group) {
    this.group = group;
  }

  /** Returns the revision of the last complete view, or 0 if there has been none. */
  long revision() {
    return revision;
  }

  /**
   * Handles the next message of a stream, and returns whether it completed an update of the view.
   */
  boolean accept(WatchGroupResponse message) {
    if (!message.hasBookmark()) {
      buffered.add(message);
    }
    if (message.getMore()) {
      return false;
    }
    boolean changed = !buffered.isEmpty();
    buffered.forEach(this::apply);
    buffered.clear();
    revision = changed ? message.getRevision() : Math.max(revision, message.getRevision());
    return changed;
  }

  /** Discards the incomplete update of a stream that has been closed. */
  void discardBuffered() {
    buffered.clear();
  }

  private void apply(WatchGroupResponse message) {
    if (message.hasSnapshot()) {
      io.baton.proto.v1.GroupSnapshot snapshot = message.getSnapshot();
      if (snapshot.getBegins()) {
        clear();
      }
      if (snapshot.hasGroup()) {
        outline = snapshot.getGroup();
      }
      put(snapshot.getActivesList(), snapshot.getMembersList());
    } else {
      apply(message.getChanges());
    }
  }

  private void apply(GroupChanges changes) {
    if (changes.getDeleted()) {
      clear();
    }
    if (changes.hasGroup()) {
      outline = changes.getGroup();
    }
    put(changes.getActivesList(), changes.getMembersList());
    changes.getFreeSlotsList().forEach(this::free);
    changes.getGoneMembersList().forEach(this::remove);
  }

  private void clear() {
    outline = null;
    List.copyOf(leases.keySet()).forEach(this::free);
    members.keySet().forEach(this::remove);
  }

  private void put(List<ActiveSlot> slots, List<PresentMember> present) {
    for (ActiveSlot slot : slots) {
      free(slot.getSlot());
      leases.put(slot.getSlot(), slot);
      slotsByMember.computeIfAbsent(slot.getMember(), first -> new HashSet<>()).add(slot.getSlot());
    }
    for (PresentMember member : present) {
      members = members.plus(member.getId(), member(member));
      joinRevisions = joinRevisions.plus(member.getId(), member.getJoinRevision());
      touch(member.getId());
    }
  }

  private void free(int slot) {
    ActiveSlot lease = leases.remove(slot);
    if (lease != null) {
      slotsByMember.computeIfPresent(
          lease.getMember(), (id, slots) -> slots.remove(slot) && slots.isEmpty() ? null : slots);
    }
    touchedSlots.add(slot);
  }

  private void remove(String member) {
    members = members.minus(member);
    joinRevisions = joinRevisions.minus(member);
    touch(member);
  }

  private void touch(String member) {
    touchedMembers.add(member);
    touchedSlots.addAll(slotsByMember.getOrDefault(member, Set.of()));
  }

  /** Returns the last complete view, with what was touched since the previous call. */
  AssembledView takeView() {
    touchedSlots.forEach(this::updateHolder);
    int slots = outline == null ? 0 : outline.getSlots();
    AssembledView view =
        new AssembledView(
            new GroupSnapshot(group, revision, outline != null, slots, actives, members, releasing),
            joinRevisions,
            touchedMembers,
            touchedSlots);
    touchedMembers = new HashSet<>();
    touchedSlots = new HashSet<>();
    return view;
  }

  /** A lease can outlast its membership, and then has no holder in the view. */
  private void updateHolder(int slot) {
    actives = actives.minus(slot);
    releasing = releasing.minus(slot);
    ActiveSlot lease = leases.get(slot);
    GroupMember holder = lease == null ? null : members.get(lease.getMember());
    if (lease == null
        || holder == null
        || !Objects.equals(joinRevisions.get(holder.id()), lease.getJoinRevision())) {
      return;
    }
    if (!lease.getRevoked()) {
      actives = actives.plus(slot, active(lease, holder));
    } else if (lease.getReleasing()) {
      releasing = releasing.plus(slot, active(lease, holder));
    }
  }

  private static ActiveMember active(ActiveSlot slot, GroupMember holder) {
    return new ActiveMember(
        slot.getSlot(),
        slot.getEpoch(),
        slot.getMember(),
        holder.address(),
        holder.metadata(),
        slot.getStarted());
  }

  private static GroupMember member(PresentMember member) {
    return new GroupMember(
        member.getId(),
        member.getAddress(),
        member.getMetadataMap(),
        readiness(member.getReadiness()),
        member.getReadinessDetail(),
        member.getDrained(),
        member.getHost(),
        member.getZone());
  }

  /** Converts a readiness. A value that this version does not know maps to UNHEALTHY. */
  private static Readiness readiness(io.baton.proto.v1.Readiness readiness) {
    return switch (readiness) {
      case READINESS_READY -> Readiness.READY;
      case READINESS_SYNCING -> Readiness.SYNCING;
      case READINESS_UNHEALTHY, READINESS_UNSPECIFIED, UNRECOGNIZED -> Readiness.UNHEALTHY;
    };
  }
}
