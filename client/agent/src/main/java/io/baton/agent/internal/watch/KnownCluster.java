package io.baton.agent.internal.watch;

/**
 * Binds a set of watches to the first cluster that responds to any of them, because the revisions
 * of different clusters are not comparable. Thread-safe.
 */
public final class KnownCluster {
  private String id = "";

  /** Returns the cluster's id, or an empty string if no cluster has responded yet. */
  public synchronized String id() {
    return id;
  }

  /** Binds the watches to the given cluster, in place of any earlier one. */
  synchronized void bind(String clusterId) {
    id = clusterId;
  }

  /**
   * Returns whether updates from the given cluster are accepted, and binds to it if it is the
   * first. A cluster that has not been bootstrapped yet has an empty id.
   */
  synchronized boolean admit(String clusterId) {
    if (id.isEmpty()) {
      id = clusterId;
    }
    return clusterId.isEmpty() || clusterId.equals(id);
  }
}
