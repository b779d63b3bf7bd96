package io.baton.coordinator;

/** How the server was started. Only the command line decides this, never stored data. */
enum ServerMode {
  /** {@code --config}. */
  CONFIGURED,

  /** {@code --dev} with a data directory, which keeps the cluster and its id over a restart. */
  DEV_PERSISTENT,

  /** {@code --dev} in a temporary directory: each start founds a new cluster. */
  DEV_TEMPORARY;

  /** Whether a join creates its group. */
  boolean createsGroups() {
    return this != CONFIGURED;
  }

  /** Whether the cluster ends with the process, so that its agents may join the next one. */
  boolean isTemporary() {
    return this == DEV_TEMPORARY;
  }
}
