package io.baton.coordinator.service.expiry;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.GroupInfo;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the shortest TTL by which any session can expire. Any round may change it and there may
 * be thousands of groups, so it is updated incrementally instead of being recomputed. Owned by the
 * core thread.
 */
public final class ShortestTtl {
  private final Map<String, Long> ttlByGroup = new HashMap<>();

  /** The number of groups that use each TTL. */
  private final TreeMap<Long, Integer> counts = new TreeMap<>();

  private long defaultTtlMillis;

  public ShortestTtl(ClusterState state) {
    defaultTtlMillis = state.cluster().defaultTtlMillis();
    state.groups().forEach((name, group) -> put(name, group.info().spec()));
  }

  /**
   * Updates the TTLs from the entities that a round has changed. An empty value means that the
   * entity was removed.
   */
  public void changed(ClusterState state, Map<Entity.Key, Optional<Entity>> touched) {
    defaultTtlMillis = state.cluster().defaultTtlMillis();
    touched.forEach((key, entity) -> {
      if (key.kind() == Entity.Kind.GROUP) {
        put(key.name(), entity.map(e -> ((GroupInfo) e).spec()).orElse(null));
      }
    });
  }

  private void put(String group, @Nullable GroupSpec spec) {
    Long ttl = spec == null ? null : spec.ttlMillis();
    Long before = ttl == null ? ttlByGroup.remove(group) : ttlByGroup.put(group, ttl);
    if (before != null) {
      counts.computeIfPresent(before, (same, count) -> count == 1 ? null : count - 1);
    }
    if (ttl != null) {
      counts.merge(ttl, 1, Integer::sum);
    }
  }

  public long millis() {
    return counts.isEmpty() ? defaultTtlMillis : Math.min(defaultTtlMillis, counts.firstKey());
  }
}
