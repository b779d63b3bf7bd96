package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.model.Entity;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The queues that {@link DrainOrder} has derived from a state, and the groups that have changed
 * since. The state owns the index, but does not store it. Without it, each step of a drain would
 * read all groups.
 */
public final class DrainIndex {
  private final Map<DrainScope, DrainQueue> queues = new TreeMap<>();
  private final Set<String> changedGroups = new TreeSet<>();
  private boolean allChanged = true;
  private int level;

  /** Records that an entity was changed or removed. */
  public void onChange(Entity.Key key) {
    switch (key.kind()) {
      case HOST_DRAIN, ZONE_DRAIN -> allChanged = true;
      case GROUP, SLOT, MEMBER, WAIT -> {
        if (!allChanged) {
          changedGroups.add(key.name());
        }
      }
      default -> {}
    }
  }

  /** Returns and clears the groups whose entries are outdated. The caller must queue them again. */
  List<String> takeChangedGroups(int featureLevel, Set<String> allGroups) {
    if (allChanged || level != featureLevel) {
      level = featureLevel;
      queues.clear();
      changedGroups.addAll(allGroups);
      allChanged = false;
    }
    List<String> changed = List.copyOf(changedGroups);
    changedGroups.clear();
    return changed;
  }

  Map<DrainScope, DrainQueue> queues() {
    return queues;
  }
}
