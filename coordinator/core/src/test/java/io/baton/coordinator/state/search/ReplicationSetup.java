package io.baton.coordinator.state.search;

import java.util.EnumSet;
import java.util.Set;

/**
 * The configuration of a {@link ReplicationModel}.
 *
 * @param options the group's options, in the syntax of a transcript
 * @param successors the number of primaries that start after the first, before the model ends
 * @param detaches whether the service can stop receiving
 * @param afterFailover whether the search begins with a grant to b, which lacks the only write of
 *     a. A call to follow may then take effect without succeeding
 */
record ReplicationSetup(
    String options, Set<Fault> faults, int successors, boolean detaches, boolean afterFailover) {
  static final String ASYNCHRONOUS = "set.REPLICATION=2";
  static final String SYNCHRONOUS = "set.REPLICATION=3";
  static final String TWO_COPIES = SYNCHRONOUS + " set.MIN_IN_SYNC=2";

  enum Fault {
    HOLDER_DOWN,
    OTHER_DOWN,
    SERVICE_CRASH,
    EMPTY_DISK,
    /** Applies to synchronous groups, whose standbys report every write. */
    DISK_SNAPSHOT
  }

  /**
   * Returns a setup with every kind of fault and one successor, for a service that cannot detach.
   */
  static ReplicationSetup of(String options) {
    return new ReplicationSetup(options, EnumSet.allOf(Fault.class), 1, false, false);
  }

  ReplicationSetup only(Fault... kinds) {
    return new ReplicationSetup(options, Set.of(kinds), successors, detaches, afterFailover);
  }

  ReplicationSetup withTwoSuccessors() {
    return new ReplicationSetup(options, faults, 2, detaches, afterFailover);
  }

  ReplicationSetup withDetach(boolean supported) {
    return new ReplicationSetup(options, faults, successors, supported, afterFailover);
  }

  ReplicationSetup beginningAfterFailover() {
    return new ReplicationSetup(options, faults, 2, detaches, true);
  }

  boolean isSynchronous() {
    return options.contains(SYNCHRONOUS);
  }

  int minInSync() {
    return options.contains(TWO_COPIES) ? 2 : 1;
  }

  @Override
  public String toString() {
    return options.replace(SYNCHRONOUS, "sync").replace(ASYNCHRONOUS, "async")
        + " successors="
        + successors
        + (detaches ? " detach" : "")
        + (afterFailover ? " after-failover" : "")
        + (faults.size() < Fault.values().length
            ? " only " + faults.stream().sorted().toList()
            : "");
  }
}
