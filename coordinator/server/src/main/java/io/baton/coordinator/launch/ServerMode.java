package io.baton.coordinator.launch;

/**
 * The mode in which the server was started. It depends only on the command line, never on stored
 * data.
 *
 * <p>A production cluster can be named {@code dev}, and a development server's data directory can
 * later be used in production.
 */
public enum ServerMode {
  /** Started with {@code --config}. */
  CONFIGURED,

  /**
   * Started with {@code --dev} and a data directory, so the cluster and its id survive a restart.
   */
  DEV_PERSISTENT,

  /**
   * Started with {@code --dev} in a temporary directory, so each start bootstraps a new cluster.
   */
  DEV_TEMPORARY;

  /**
   * Returns whether the server was started with {@code --dev}. That option orders the bootstrap,
   * and lets the first join create a group.
   */
  public boolean isDevelopment() {
    return this != CONFIGURED;
  }

  /**
   * Returns whether the cluster ends with the process, so that its agents may join the next one.
   */
  public boolean isTemporary() {
    return this == DEV_TEMPORARY;
  }
}
