package io.baton.operator.internal.handover;

import io.baton.health.EventNames;
import io.baton.operator.DiscardedLog;
import io.baton.operator.ForcedStop;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.ListEventsRequest;
import io.baton.proto.v1.ListEventsResponse;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Reads the history since a drain began, to find aborted handovers and forced stops. The list of
 * leases cannot show these, because a lease may end between two polls. One thread reads at a time.
 */
final class DrainHistory {
  private final String group;
  private final List<ForcedStop> forcedStops = new CopyOnWriteArrayList<>();
  private final Map<String, Event> aborts = new LinkedHashMap<>();
  private final Map<Long, Event> revocations = new HashMap<>();
  private final Set<String> vacatedGroups = new HashSet<>();
  private final Map<String, DiscardedLog> discarded = new ConcurrentSkipListMap<>();
  private final DrainSuccessors successors;
  private long nextRevision;

  /**
   * Creates a reader that starts after the drain's own revision.
   *
   * @param group the group's name, or an empty string for all groups
   */
  DrainHistory(String group, long drainRevision, DrainSuccessors successors) {
    this.successors = successors;
    this.group = group;
    this.nextRevision = drainRevision + 1;
  }

  /**
   * Reads the events since the last call.
   *
   * @param drained the drained members, as {@link RemainingLeases#holder} names them
   */
  void catchUp(ClusterClient cluster, Set<String> drained) {
    ListEventsResponse page;
    do {
      ListEventsRequest request =
          ListEventsRequest.newBuilder().setGroup(group).setFromRevision(nextRevision).build();
      page = cluster.read(false, stub -> stub.listEvents(request));
      for (Event event : page.getEventsList()) {
        String holder = RemainingLeases.holder(event.getGroup(), event.getMember());
        successors.onEvent(event);
        if (drained.contains(holder)) {
          apply(holder, event);
        }
        if (vacatedGroups.contains(event.getGroup())) {
          applyToSuccessor(event);
        }
      }
      nextRevision = page.getNextRevision() == 0 ? page.getRevision() + 1 : page.getNextRevision();
    } while (page.getNextRevision() != 0);
  }

  private void apply(String holder, Event event) {
    switch (event.getType()) {
      case EventNames.LEASE_RELEASE_ABORTED -> {
        if (StopEvents.endsDrain(event)) {
          aborts.putIfAbsent(holder, event);
        }
      }
      case EventNames.LEASE_REVOKED -> revocations.put(event.getEpoch(), event);
      case EventNames.LEASE_ENDED -> {
        successors.onVacated(event.getGroup(), event.getSlot(), event.getMember());
        vacatedGroups.add(event.getGroup());
        StopEvents.forcedStop(event, revocations.remove(event.getEpoch()))
            .ifPresent(forcedStops::add);
      }
      default -> {}
    }
  }

  /** Only the last grant before a start counts, because each is measured against the same log. */
  private void applyToSuccessor(Event event) {
    if (event.getType().equals(EventNames.LEASE_GRANTED)) {
      discarded.remove(event.getGroup());
      GrantEvents.discarded(event).ifPresent(log -> discarded.put(event.getGroup(), log));
    } else if (event.getType().equals(EventNames.LEASE_STARTED)) {
      vacatedGroups.remove(event.getGroup());
    }
  }

  List<DiscardedLog> discarded() {
    return List.copyOf(discarded.values());
  }

  /** Returns an aborted handover of a member that still holds a lease. */
  Optional<Event> abortAmong(RemainingLeases remaining) {
    return aborts.entrySet().stream()
        .filter(abort -> remaining.holders().contains(abort.getKey()))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  List<ForcedStop> forcedStops() {
    return List.copyOf(forcedStops);
  }
}
