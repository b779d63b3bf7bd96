package io.baton.agent.internal.runtime;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The agent's groups, in the order in which they were configured or joined. Thread-safe. */
final class AgentGroups {
  private final Map<String, GroupEngine> byName = new ConcurrentHashMap<>();
  private final Map<String, GroupEngine> ordered = new LinkedHashMap<>();

  /** A copy of {@link #ordered}, or null if that has changed since. */
  private volatile @Nullable Listing listing;

  private record Listing(Set<String> names, List<GroupEngine> groups) {}

  synchronized void add(GroupEngine group) {
    ordered.put(group.name(), group);
    byName.put(group.name(), group);
    listing = null;
  }

  synchronized void remove(GroupEngine group) {
    ordered.remove(group.name());
    byName.remove(group.name());
    listing = null;
  }

  @Nullable GroupEngine find(String name) {
    return byName.get(name);
  }

  GroupEngine get(String name) {
    GroupEngine group = find(name);
    if (group == null) {
      throw new IllegalArgumentException("the agent does not belong to group " + name);
    }
    return group;
  }

  List<GroupEngine> all() {
    return listing().groups();
  }

  Set<String> names() {
    return listing().names();
  }

  private Listing listing() {
    Listing known = listing;
    return known == null ? list() : known;
  }

  private synchronized Listing list() {
    Listing next =
        new Listing(
            Collections.unmodifiableSet(new LinkedHashSet<>(ordered.keySet())),
            List.copyOf(ordered.values()));
    listing = next;
    return next;
  }
}
