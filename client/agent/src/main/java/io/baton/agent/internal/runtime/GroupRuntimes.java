package io.baton.agent.internal.runtime;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * The agent's groups, in the order in which they were configured. Not modified once the agent has
 * started.
 */
final class GroupRuntimes {
  private final Map<String, GroupRuntime> byName = new LinkedHashMap<>();

  void add(String group, GroupRuntime groupRuntime) {
    byName.put(group, groupRuntime);
  }

  GroupRuntime get(String group) {
    GroupRuntime groupRuntime = byName.get(group);
    if (groupRuntime == null) {
      throw new IllegalArgumentException("the agent does not belong to group " + group);
    }
    return groupRuntime;
  }

  Collection<GroupRuntime> all() {
    return byName.values();
  }

  Set<String> names() {
    return Collections.unmodifiableSet(byName.keySet());
  }
}
