package io.baton.coordinator.ui;

import io.baton.health.problem.GroupFacts;
import io.baton.proto.v1.Incident;
import io.baton.proto.v1.ListIncidentsResponse;
import io.baton.proto.v1.Member;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Holds the latest incidents of all groups. An incident can change without an event, so the newest
 * few are read again periodically. The others are read with their group, and with each full read.
 * Not thread-safe.
 */
final class RecentIncidents {
  static final int MAX_INCIDENTS = 1_000;
  static final int NEWEST = 50;

  private record Key(long id, String group) {}

  /** A serialized incident, and what it was made from. */
  private record Entry(Incident incident, List<String> hosts, String json) {}

  /**
   * What the list can be trusted for.
   *
   * @param recorded whether the cluster records incidents
   * @param complete whether the list has all that the cluster has kept
   */
  record Extent(boolean recorded, boolean complete) {}

  private final NavigableMap<Key, Incident> incidents =
      new TreeMap<>(Comparator.comparingLong(Key::id).thenComparing(Key::group));
  private Map<Key, Entry> serialized = Map.of();
  private Extent extent = new Extent(false, true);

  /** Replaces all incidents with those of a full read. */
  void replace(ListIncidentsResponse all) {
    incidents.clear();
    extent = new Extent(all.getRecorded(), all.getOmitted() == 0);
    merge(all);
  }

  void merge(ListIncidentsResponse some) {
    some.getIncidentsList()
        .forEach(each -> incidents.put(new Key(each.getId(), each.getGroup()), each));
    extent = new Extent(some.getRecorded(), extent.complete() && incidents.size() <= MAX_INCIDENTS);
    while (incidents.size() > MAX_INCIDENTS) {
      incidents.pollFirstEntry();
    }
  }

  Extent extent() {
    return extent;
  }

  /**
   * Returns the JSON of each incident under the page's key for it, and reuses what is unchanged.
   */
  Map<String, String> serialize(Map<String, GroupFacts> groups) {
    Map<Key, Entry> next = new HashMap<>();
    Map<String, String> json = new HashMap<>();
    incidents.forEach((key, incident) -> {
      GroupFacts group = groups.get(key.group());
      List<String> hosts = group == null ? List.of() : hosts(incident, group.members());
      Entry entry = serialized.get(key);
      if (entry == null || !entry.incident().equals(incident) || !entry.hosts().equals(hosts)) {
        entry = new Entry(incident, hosts, PageJson.incident(incident, hosts));
      }
      next.put(key, entry);
      json.put(key.group() + " " + key.id(), entry.json());
    });
    serialized = next;
    return json;
  }

  /** Returns the hosts of an incident's members, also of those that are gone, for the search. */
  private static List<String> hosts(Incident incident, List<Member> members) {
    return members.stream()
        .filter(each ->
            each.getId().equals(incident.getMember())
                || each.getId().equals(incident.getSuccessor()))
        .map(each -> each.getSite().getHost())
        .toList();
  }
}
