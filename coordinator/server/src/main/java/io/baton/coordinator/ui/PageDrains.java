package io.baton.coordinator.ui;

import io.baton.health.EventNames;
import io.baton.health.problem.GroupFacts;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.ListEventsResponse;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;

/**
 * Lists the drains in effect, each with the operator who requested it. Only the history knows the
 * operator, so older events are read, a few pages per update, while a drain lacks its event. Not
 * thread-safe.
 */
final class PageDrains {
  private static final int MAX_PAGES = 100;
  private static final int PAGES_PER_UPDATE = 4;

  private record Drain(String scope, String group, String name) {}

  private final Map<Drain, Actor> actors = new HashMap<>();
  private long nextOlderRevision;
  private int pages;

  /** Creates a list that gets all events after the given revision through {@link #add}. */
  PageDrains(long revision) {
    nextOlderRevision = revision;
  }

  void add(Event event) {
    drainOf(event)
        .ifPresent(
            drain -> actors.compute(drain, (_, _) -> begins(event) ? event.getActor() : null));
  }

  /**
   * Returns the drains as JSON.
   *
   * @param olderEvents reads one page of events backwards from a revision
   */
  String read(
      GetStatusResponse status,
      Collection<GroupFacts> groups,
      LongFunction<ListEventsResponse> olderEvents) {
    Set<Drain> drains = new LinkedHashSet<>();
    status.getDrainedHostsList().forEach(host -> drains.add(new Drain("host", "", host)));
    status.getDrainedZonesList().forEach(zone -> drains.add(new Drain("zone", "", zone)));
    for (GroupFacts each : groups) {
      each.group().getDrainedList().forEach(id -> drains.add(new Drain("member", each.name(), id)));
    }
    int lastPage = Math.min(MAX_PAGES, pages + PAGES_PER_UPDATE);
    for (;
        pages < lastPage && nextOlderRevision > 0 && !actors.keySet().containsAll(drains);
        pages++) {
      ListEventsResponse page = olderEvents.apply(nextOlderRevision);
      for (Event event : page.getEventsList()) {
        drainOf(event)
            .filter(drain -> begins(event) && drains.contains(drain))
            .ifPresent(drain -> actors.putIfAbsent(drain, event.getActor()));
      }
      nextOlderRevision = page.getNextRevision();
    }
    return PageJson.of(drains.stream().map(this::describe).toList());
  }

  private Map<String, Object> describe(Drain drain) {
    Map<String, Object> json =
        new TreeMap<>(Map.of("scope", drain.scope(), "group", drain.group(), "name", drain.name()));
    Actor actor = actors.get(drain);
    if (actor != null) {
      json.put("actor", Map.of("name", actor.getName(), "reason", actor.getReason()));
    }
    return json;
  }

  private static boolean begins(Event event) {
    return event.getType().endsWith("_DRAINED");
  }

  private static Optional<Drain> drainOf(Event event) {
    return switch (event.getType()) {
      case EventNames.MEMBER_DRAINED, EventNames.MEMBER_UNDRAINED ->
          Optional.of(new Drain("member", event.getGroup(), event.getMember()));
      case EventNames.HOST_DRAINED, EventNames.HOST_UNDRAINED ->
          Optional.of(new Drain("host", "", event.getDetailsOrDefault("host", "")));
      case EventNames.ZONE_DRAINED, EventNames.ZONE_UNDRAINED ->
          Optional.of(new Drain("zone", "", event.getDetailsOrDefault("zone", "")));
      default -> Optional.empty();
    };
  }
}
