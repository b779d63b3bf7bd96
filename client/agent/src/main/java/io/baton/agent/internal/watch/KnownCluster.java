package io.baton.agent.internal.watch;

/**
 * The cluster that watches keep to: the first that any of them has heard from. Revisions of two
 * clusters can't be compared. Guarded by itself.
 */
public final class KnownCluster {
  private String id = "";

  /** Empty: none yet. */
  synchronized String id() {
    return id;
  }

  /** Whether news of that cluster count. One that is not founded yet has no id. */
  synchronized boolean admits(String told) {
    if (id.isEmpty()) {
      id = told;
    }
    return told.isEmpty() || told.equals(id);
  }
}
