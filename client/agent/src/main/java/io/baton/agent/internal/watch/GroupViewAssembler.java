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
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Builds the view of a group from a coordinator's watch messages. The messages of an incomplete
 * update are buffered until its last one arrives, so a stream that breaks midway leaves the last
 * complete view intact. Not thread-safe.
 */
final class GroupViewAssembler {
  private final String group;
  private final List<WatchGroupResponse> buffered = new ArrayList<>();
  private final TreeMap<Integer, ActiveSlot> actives = new TreeMap<>();
  private final TreeMap<String, PresentMember> members = new TreeMap<>();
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
    changes.getFreeSlotsList().forEach(actives::remove);
    changes.getGoneMembersList().forEach(members::remove);
  }

  private void clear() {
    outline = null;
    actives.clear();
    members.clear();
  }

  private void put(List<ActiveSlot> slots, List<PresentMember> present) {
    slots.forEach(slot -> actives.put(slot.getSlot(), slot));
    present.forEach(member -> members.put(member.getId(), member));
  }

  GroupSnapshot snapshot() {
    TreeMap<Integer, ActiveMember> active = new TreeMap<>();
    TreeMap<Integer, ActiveMember> releasing = new TreeMap<>();
    for (ActiveSlot slot : actives.values()) {
      PresentMember holder = members.get(slot.getMember());
      if (holder == null || holder.getJoinRevision() != slot.getJoinRevision()) {
        continue;
      }
      if (!slot.getRevoked()) {
        active.put(slot.getSlot(), active(slot, holder));
      } else if (slot.getReleasing()) {
        releasing.put(slot.getSlot(), active(slot, holder));
      }
    }
    TreeMap<String, GroupMember> present = new TreeMap<>();
    members.forEach((id, member) -> present.put(id, member(member)));
    int slots = outline == null ? 0 : outline.getSlots();
    return new GroupSnapshot(group, revision, outline != null, slots, active, present, releasing);
  }

  /** Returns the revision at which each member of the snapshot joined. */
  Map<String, Long> joinRevisions() {
    return members.values().stream()
        .collect(
            Collectors.toUnmodifiableMap(PresentMember::getId, PresentMember::getJoinRevision));
  }

  private static ActiveMember active(ActiveSlot slot, PresentMember holder) {
    return new ActiveMember(
        slot.getSlot(),
        slot.getEpoch(),
        slot.getMember(),
        holder.getAddress(),
        holder.getMetadataMap(),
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
