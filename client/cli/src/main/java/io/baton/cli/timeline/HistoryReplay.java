package io.baton.cli.timeline;

import io.baton.health.EventNames;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.Site;
import java.util.HashSet;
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
  private final String group;
  private final Map<String, Site> sites;
  private final MemberState initialState;
  private final Map<String, MemberTrack> members = new TreeMap<>();

  /** The holder of each slot that the history mentions, or an empty string if the slot is free. */
  private final Map<Integer, String> holders = new TreeMap<>();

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
    if (holders.getOrDefault(event.getSlot(), "").isEmpty()) {
      addLease(event, phaseBefore(event));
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
      case EventNames.LEASE_RESUMED -> addLease(event, MemberState.ACTIVE);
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
    holders.putIfAbsent(event.getSlot(), "");
    if (!isOrphanedGrant(event)) {
      addLease(event, MemberState.STARTING);
    }
  }

  private void addLease(Event event, MemberState phase) {
    holders.put(event.getSlot(), event.getMember());
    member(event.getMember()).addLease(event.getSlot(), phase);
  }

  private void onLeaseEnded(Event event) {
    holders.put(event.getSlot(), "");
    member(event.getMember()).removeLease(event.getSlot());
  }

  /** Handles a cluster restore, which drops all leases and members without an event for each. */
  private void onClusterRestored() {
    holders.replaceAll((slot, holder) -> {
      if (!holder.isEmpty()) {
        member(holder).removeLease(slot);
      }
      return "";
    });
    members.values().forEach(member -> member.setPresence(MemberState.GONE));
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

  boolean hasSeveralSlots() {
    return holders.size() > 1;
  }
}
