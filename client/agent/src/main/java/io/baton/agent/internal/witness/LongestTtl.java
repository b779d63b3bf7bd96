package io.baton.agent.internal.witness;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Tracks the longest TTL of an agent's groups, which sets the hold of its crash report. Not
 * thread-safe.
 */
public final class LongestTtl {
  private final Map<String, Long> byGroup = new HashMap<>();
  private final NavigableMap<Long, Integer> groupCounts = new TreeMap<>();

  public void put(String group, long ttlMillis) {
    if (byGroup.getOrDefault(group, -1L) != ttlMillis) {
      remove(group);
      byGroup.put(group, ttlMillis);
      groupCounts.merge(ttlMillis, 1, Integer::sum);
    }
  }

  public void remove(String group) {
    Long ttlMillis = byGroup.remove(group);
    if (ttlMillis != null) {
      groupCounts.computeIfPresent(ttlMillis, (_, count) -> count == 1 ? null : count - 1);
    }
  }

  /** Returns 0 if there is no group. */
  public long millis() {
    return groupCounts.isEmpty() ? 0 : groupCounts.lastKey();
  }
}
