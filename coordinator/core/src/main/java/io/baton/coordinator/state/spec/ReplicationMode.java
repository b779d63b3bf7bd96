package io.baton.coordinator.state.spec;

/** How the members of a group replicate their data. The order matches the protobuf enum. */
public enum ReplicationMode {
  NONE,
  ASYNCHRONOUS,
  SYNCHRONOUS;

  /** Returns the mode that a spec sets. */
  public static ReplicationMode of(GroupSpec spec) {
    return values()[(int) spec.setting(GroupSetting.REPLICATION) - 1];
  }

  /** Returns the value of {@link GroupSetting#REPLICATION} for this mode. */
  long number() {
    return switch (this) {
      case NONE -> 1;
      case ASYNCHRONOUS -> 2;
      case SYNCHRONOUS -> 3;
    };
  }
}
