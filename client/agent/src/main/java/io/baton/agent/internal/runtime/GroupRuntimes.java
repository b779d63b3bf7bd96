package io.baton.agent.internal.runtime;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The groups of an agent, in the order they were named; unchanged once the agent runs. */
final class GroupRuntimes {
  private final Map<String, GroupRuntime> seats = new LinkedHashMap<>();

  void add(String group, GroupRuntime seat) {
    seats.put(group, seat);
  }

  GroupRuntime get(String group) {
    GroupRuntime seat = seats.get(group);
    if (seat == null) {
      throw new IllegalArgumentException("group " + group + ": the agent does not belong to it");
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
