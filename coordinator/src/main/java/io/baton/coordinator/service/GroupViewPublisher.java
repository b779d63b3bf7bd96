package io.baton.coordinator.service;

import io.baton.coordinator.state.ClusterState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides when to send a group's view of active members to its agents. The first change is sent
 * immediately, and later changes at most once per tick. Intermediate views can be skipped, because
 * each view covers every slot. Owned by the core thread.
 */
final class GroupViewPublisher {
  private final Set<String> changed = new LinkedHashSet<>();
  private final Map<String, Long> sentNanos = new HashMap<>();
  private final Map<String, ToAgent.GroupView> cachedViews = new HashMap<>();
  private long cachedRevision = -1;

  /** Marks groups whose active members have changed or started. */
  void changed(Collection<String> groups) {
    changed.addAll(groups);
  }

  /** Returns the groups whose view should be sent now, and records them as sent. */
  List<String> due(long nowNanos) {
    sentNanos.values().removeIf(at -> nowNanos - at >= LeaseClock.TICK_NANOS);
    List<String> due = new ArrayList<>(changed);
    due.removeAll(sentNanos.keySet());
    due.forEach(group -> sentNanos.put(group, nowNanos));
    due.forEach(changed::remove);
    return due;
  }

  /**
   * Returns a group's view for one session. The part that all sessions share is built once per
   * revision.
   */
  ToAgent.GroupView view(ClusterState state, long session, String group) {
    if (state.revision() != cachedRevision) {
      cachedViews.clear();
      cachedRevision = state.revision();
    }
    return cachedViews
        .computeIfAbsent(group, name -> AssignmentBuilder.view(state, session, name))
        .forSession(session);
  }

  /** Discards all state. Called when leadership is lost. */
  void clear() {
    changed.clear();
    sentNanos.clear();
    cachedViews.clear();
    cachedRevision = -1;
  }
}
