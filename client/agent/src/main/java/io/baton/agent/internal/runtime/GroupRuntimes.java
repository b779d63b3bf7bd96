package io.baton.agent.internal.runtime;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * The agent's groups, in the order in which they were configured. Not modified once the agent has started.
 */
final class GroupRuntimes {
  private final Map<String, GroupRuntime> seats = new LinkedHashMap<>();

  void add(String group, GroupRuntime seat) {
    seats.put(group, seat);
  }

  GroupRuntime get(String group) {
    GroupRuntime seat = seats.get(group);
    if (seat == null) {
      throw new IllegalArgumentException("the agent does not belong to group " + group);
    }
    return seat;
  }

  Collection<GroupRuntime> all() {
    return seats.values();
  }

  Set<String> names() {
    return Collections.unmodifiableSet(seats.keySet());
  }
}
