package io.baton.coordinator.raft;

import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.spec.FeatureLevel;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Looks up coordinators in the applied state, to answer requests from peers. */
public interface CoordinatorRegistry {
  /** An empty registry, used until the state is loaded. */
  CoordinatorRegistry NONE = id -> CompletableFuture.completedFuture(Entry.UNKNOWN);

  /** Looks up a coordinator by id. Does not block, and may be called from any thread. */
  CompletableFuture<Entry> lookUp(String id);

  /**
   * The result of a lookup.
   *
   * @param clusterId the cluster id, or empty before bootstrap
   * @param level the cluster's feature level
   */
  record Entry(
      long revision,
      String clusterId,
      int level,
      boolean accessEnforced,
      Optional<CoordinatorInfo> coordinator) {
    /** The result before the state is loaded. */
    public static final Entry UNKNOWN =
        new Entry(0, "", FeatureLevel.FIRST, false, Optional.empty());
  }
}
