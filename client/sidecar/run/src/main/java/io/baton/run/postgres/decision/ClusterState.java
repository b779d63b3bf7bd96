package io.baton.run.postgres.decision;

/** The state in {@code pg_control}, in the order of its numeric values. */
public enum ClusterState {
  STARTING_UP,
  SHUT_DOWN,
  SHUT_DOWN_IN_RECOVERY,
  SHUTTING_DOWN,
  IN_CRASH_RECOVERY,
  IN_ARCHIVE_RECOVERY,
  IN_PRODUCTION;

  /** Returns whether a primary or a standby has completed an orderly shutdown. */
  public boolean isShutDown() {
    return this == SHUT_DOWN || this == SHUT_DOWN_IN_RECOVERY;
  }
}
