package io.baton.coordinator.state.spec;

/**
 * What the promote and demote deadlines of a replicated service limit. Users cannot choose it:
 * every replicated group is stored with {@link #PROGRESS}. An absent value means {@link #FIXED},
 * because old logs depend on that.
 */
public enum Deadlines {
  /** The total time. */
  FIXED,
  /** The time without progress. A holder also prepares for a planned stop while it still serves. */
  PROGRESS;

  /**
   * Returns the group's {@link GroupSetting#DEADLINES}, whose numbers are those of the protobuf
   * enum.
   */
  public static Deadlines of(GroupSpec spec) {
    return values()[(int) spec.setting(GroupSetting.DEADLINES) - 1];
  }
}
