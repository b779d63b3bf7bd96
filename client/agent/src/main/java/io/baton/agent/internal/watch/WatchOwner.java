package io.baton.agent.internal.watch;

import io.baton.agent.watch.GroupWatch;

/** The agent on whose behalf a watch runs. Implementations must not block, or call the watch. */
public interface WatchOwner {
  /** Returns the cluster to follow, or an empty string if the watch must not connect now. */
  String clusterId();

  void onClosed(GroupWatch watch);
}
