package io.baton.coordinator.state.model;

/**
 * How far a member's data are.
 *
 * @param position opaque to us: larger is further; 0: not said
 * @param resyncPermille how much of its catching up is done; -1: not said
 */
public record ReplicationProgress(long position, int resyncPermille) {
  /** Nothing is said. */
  public static final ReplicationProgress NONE = new ReplicationProgress(0, -1);
}
