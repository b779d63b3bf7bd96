package io.baton.cli.timeline;

import io.baton.health.EventNames;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.Site;
import io.baton.proto.v1.StopKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Replays the history once, from the oldest event to the newest, to reconstruct the members'
 * states. The order of the events is authoritative. Their timestamps come from different leaders'
 * clocks, so a timestamp that goes backwards is raised to that of the previous event.
 */
final class HistoryReplay {
  /** The state of one slot: its holder, or the previous holder and when and why its lease ended. */
  private static final class SlotTrack {
    private String holder = "";
    private String last = "";
    private long freedMillis = -1;
    private Cause endCause = Cause.CAUSE_UNSPECIFIED;
    private StopKind stop = StopKind.STOP_KIND_UNSPECIFIED;
  }

  private final String group;
  private final Map<String, Site> sites;
  private final MemberState initialState;
  private final Map<String, MemberTrack> members = new TreeMap<>();
  private final Map<Integer, SlotTrack> slots = new TreeMap<>();
  private final Map<Long, Cause> revocations = new HashMap<>();
  private final List<ActiveChange> changes = new ArrayList<>();
  private final Set<String> drainedMembers = new HashSet<>();
  private final Set<String> drainedHosts = new HashSet<>();
  private final Set<String> drainedZones = new HashSet<>();
  private final Set<Long> epochsWithEvents;
  private final long compacted;
  private final long begin;
  private long now;

  HistoryReplay(Timeline.History history) {
    this.group = history.group();
    this.sites = history.sites();
    this.initialState = history.isComplete() ? MemberState.ABSENT : MemberState.UNKNOWN;
    this.begin = history.begin();
    this.now = begin;
    this.compacted = history.compactedRevision();
    this.epochsWithEvents =
        history
            .ofGroup()
            .filter(HistoryReplay::isLeaseEvent)
            .map(Event::getEpoch)
            .collect(Collectors.toSet());
    Set<Long> granted =
        history
            .ofGroup()
            .filter(e -> e.getType().equals(EventNames.LEASE_GRANTED))
            .map(Event::getRevision)
            .collect(Collectors.toSet());
    // A restore can lose the grant of a lease that is resumed later.
    Map<Long, Long> resumedAt =
        history
            .ofGroup()
            .filter(e -> e.getType().equals(EventNames.LEASE_RESUMED))
            .collect(Collectors.toMap(Event::getEpoch, Event::getRevision, Math::min));
    history
        .ofGroup()
        .filter(e -> isLeaseEvent(e) && !granted.contains(e.getEpoch()))
        .filter(e -> e.getRevision() < resumedAt.getOrDefault(e.getEpoch(), Long.MAX_VALUE))
        .forEach(this::inferHolder);
    for (Event event : history.events()) {
      if (event.getGroup().isEmpty() || event.getGroup().equals(group)) {
        now = Math.max(now, event.getAtMillis());
        apply(event);
        members.values().forEach(member -> member.updateSpan(now));
      }
    }
  }

  /** Returns whether the event describes a change to an existing lease. */
  private static boolean isLeaseEvent(Event event) {
    return switch (event.getType()) {
      case EventNames.LEASE_STARTED,
          EventNames.LEASE_RELEASE_REQUESTED,
          EventNames.LEASE_RELEASE_ABORTED,
          EventNames.LEASE_REVOKED,
          EventNames.LEASE_ENDED ->
          true;
      default -> false;
    };
  }

  /**
   * Returns whether the grant is the only event of its lease that survived compaction. Such a lease
   * was for a shared slot, and may have ended long ago.
   */
  private boolean isOrphanedGrant(Event grant) {
    return grant.getRevision() <= compacted && !epochsWithEvents.contains(grant.getRevision());
  }

  /** Records the holder of a lease whose grant event has been compacted. */
  private void inferHolder(Event event) {
    SlotTrack slot = slot(event);
    if (slot.holder.isEmpty()) {
      slot.holder = event.getMember();
      member(event.getMember()).addLease(event.getSlot(), phaseBefore(event));
      member(event.getMember()).updateSpan(begin);
    }
  }

  private static MemberState phaseBefore(Event event) {
    return event.getType().equals(EventNames.LEASE_STARTED)
        ? MemberState.STARTING
        : MemberState.ACTIVE;
  }

  private void apply(Event event) {
    switch (event.getType()) {
      case EventNames.MEMBER_JOINED, EventNames.READINESS_CHANGED ->
          member(event.getMember())
              .setPresence(
                  event.getRevision() > compacted
                      ? readiness(event.getDetailsOrDefault("readiness", ""))
                      : MemberState.UNKNOWN);
      case EventNames.MEMBER_GONE -> member(event.getMember()).setPresence(MemberState.GONE);
      case EventNames.MEMBER_DRAINED -> drainedMembers.add(event.getMember());
      case EventNames.MEMBER_UNDRAINED -> drainedMembers.remove(event.getMember());
      case EventNames.HOST_DRAINED -> drainedHosts.add(event.getDetailsOrDefault("host", ""));
      case EventNames.HOST_UNDRAINED -> drainedHosts.remove(event.getDetailsOrDefault("host", ""));
      case EventNames.ZONE_DRAINED -> drainedZones.add(event.getDetailsOrDefault("zone", ""));
      case EventNames.ZONE_UNDRAINED -> drainedZones.remove(event.getDetailsOrDefault("zone", ""));
      case EventNames.GROUP_REMOVED -> drainedMembers.clear();
      case EventNames.LEASE_GRANTED -> granted(event);
      case EventNames.LEASE_STARTED, EventNames.LEASE_RELEASE_ABORTED ->
          member(event.getMember()).advance(event.getSlot(), MemberState.ACTIVE);
      case EventNames.LEASE_RELEASE_REQUESTED ->
          member(event.getMember()).advance(event.getSlot(), MemberState.RELEASING);
      case EventNames.LEASE_REVOKED -> revocations.put(event.getEpoch(), event.getCause());
      case EventNames.LEASE_RESUMED -> onLeaseResumed(event);
      case EventNames.LEASE_ENDED -> onLeaseEnded(event);
      case EventNames.CLUSTER_RESTORED -> onClusterRestored();
      default -> {}
    }
    members.forEach((id, member) -> member.drained(isDrained(id)));
  }

  private static MemberState readiness(String word) {
    return switch (word) {
      case "READY" -> MemberState.PASSIVE;
      case "SYNCING" -> MemberState.SYNCING;
      default -> MemberState.UNHEALTHY;
    };
  }

  private boolean isDrained(String id) {
    Site site = sites.getOrDefault(id, Site.getDefaultInstance());
    return drainedMembers.contains(id)
        || drainedHosts.contains(site.getHost())
        || drainedZones.contains(site.getZone());
  }

  private void granted(Event event) {
    SlotTrack slot = slot(event);
    String from = event.getDetailsOrDefault("previous", slot.last);
    long free = slot.freedMillis < 0 ? -1 : now - slot.freedMillis;
    changes.add(
        new ActiveChange(
            now, event.getSlot(), from, event.getMember(), event.getCause(), slot.stop, free));
    slot.stop = StopKind.STOP_KIND_UNSPECIFIED;
    slot.freedMillis = -1;
    if (!isOrphanedGrant(event)) {
      slot.holder = event.getMember();
      member(event.getMember()).addLease(event.getSlot(), MemberState.STARTING);
    }
  }

  /** The holder has never stopped, so this is no change of the active member. */
  private void onLeaseResumed(Event event) {
    SlotTrack slot = slot(event);
    slot.holder = event.getMember();
    slot.stop = StopKind.STOP_KIND_UNSPECIFIED;
    slot.freedMillis = -1;
    member(event.getMember()).addLease(event.getSlot(), MemberState.ACTIVE);
  }

  private void onLeaseEnded(Event event) {
    SlotTrack slot = slot(event);
    Cause revoked = revocations.remove(event.getEpoch());
    slot.holder = "";
    slot.last = event.getMember();
    slot.freedMillis = now;
    slot.endCause = revoked == null ? event.getCause() : revoked;
    slot.stop =
        switch (event.getCause() == Cause.CAUSE_FORCED
            ? "forced"
            : event.getDetailsOrDefault("stop", "")) {
          case "forced" -> StopKind.STOP_KIND_FORCED;
          case "clean" -> StopKind.STOP_KIND_CLEAN;
          default -> StopKind.STOP_KIND_UNSPECIFIED;
        };
    member(event.getMember()).removeLease(event.getSlot());
  }

  /** Handles a cluster restore, which drops all leases and members without an event for each. */
  private void onClusterRestored() {
    slots.forEach((index, slot) -> {
      if (!slot.holder.isEmpty()) {
        member(slot.holder).removeLease(index);
        slot.last = slot.holder;
        slot.holder = "";
      }
    });
    members.values().forEach(member -> member.setPresence(MemberState.GONE));
  }

  private SlotTrack slot(Event event) {
    return slots.computeIfAbsent(event.getSlot(), index -> new SlotTrack());
  }

  private MemberTrack member(String id) {
    return members.computeIfAbsent(id, name -> new MemberTrack(initialState, begin));
  }

  /** Returns the time of the last event. */
  long now() {
    return now;
  }

  SortedMap<String, Timeline.Track> rows(long until) {
    SortedMap<String, Timeline.Track> rows = new TreeMap<>();
    members.forEach(
        (id, member) -> rows.put(id, new Timeline.Track(member.finish(until), member.slotsHeld())));
    return rows;
  }

  /**
   * Returns the holder changes, plus an entry for each slot that has been free since its last lease
   * ended.
   */
  List<ActiveChange> changes(long until) {
    List<ActiveChange> all = new ArrayList<>(changes);
    slots.forEach((index, slot) -> {
      if (slot.freedMillis >= 0) {
        long free = until - slot.freedMillis;
        all.add(
            new ActiveChange(
                slot.freedMillis, index, slot.last, "", slot.endCause, slot.stop, free));
      }
    });
    all.sort(Comparator.comparingLong(ActiveChange::atMillis));
    return all;
  }

  boolean hasSeveralSlots() {
    return slots.size() > 1;
  }
}
