package io.baton.run.postgres.decision;

import java.util.Arrays;
import java.util.Optional;

/** The state in {@code pg_control}. */
public enum ClusterState {
  STARTING_UP(0),
  SHUT_DOWN(1),
  SHUT_DOWN_IN_RECOVERY(2),
  SHUTTING_DOWN(3),
  IN_CRASH_RECOVERY(4),
  IN_ARCHIVE_RECOVERY(5),
  IN_PRODUCTION(6);

  private final int code;

  ClusterState(int code) {
    this.code = code;
  }

  /** Returns the state that the file stores as this number. */
  public static Optional<ClusterState> of(int code) {
    return Arrays.stream(values()).filter(state -> state.code == code).findFirst();
  }

  /** Returns whether a primary or a standby has completed an orderly shutdown. */
  public boolean isShutDown() {
    return this == SHUT_DOWN || this == SHUT_DOWN_IN_RECOVERY;
  }
}
