package io.baton.coordinator.state.search;

/** A member with its copy of the data. A log is a set of writes with one bit each. */
final class DataCopy extends Node {
  /** The size of each write. They differ, so that different logs never end at the same offset. */
  private static final int[] WRITE_SIZES = {10, 9, 7};

  int log;

  /** The number of times that the disk was replaced, which is part of the data ID. */
  int disk;

  /** The epoch of the primary whose log this copy continues, or 0 if it is a new one. */
  long sourceEpoch;

  /** Whether the call to follow that primary has taken effect, but has not succeeded. */
  boolean unconfirmed;

  /** The epoch for which the copy has stopped receiving from its earlier source, or 0. */
  long detachedEpoch;

  /** Whether the primary waits for this copy before it acknowledges a write. */
  boolean inSync;

  /** Whether the copy has yet to answer a position request, and has let position-wait pass. */
  boolean owesPosition;

  boolean late;

  /** Whether the copy has lost a write to a disk snapshot, and has not been admitted since. */
  boolean rolledBack;

  /** How often the member was granted the slot since a primary last started. */
  int attempts;

  DataCopy(String id) {
    super(id);
  }

  /** Returns the total size of some writes, which for a whole log is its offset. */
  static int size(int writes) {
    int size = 0;
    for (int i = 0; i < WRITE_SIZES.length; i++) {
      size += (writes >> i & 1) * WRITE_SIZES[i];
    }
    return size;
  }

  /** Receives the next write of a log. */
  void receiveFrom(DataCopy source) {
    log |= Integer.lowestOneBit(source.log & ~log);
  }

  /** Returns the command that reports this copy, given the epoch of the current lease or 0. */
  String report(String extra, long heldEpoch, boolean detaches) {
    long known = unconfirmed ? 0 : sourceEpoch;
    return "replica %s g %d%s data=%s%d source=%d"
            .formatted(agent, size(log), extra, id, disk, known)
        + (known != 0 && known == heldEpoch ? " follows=1" : "")
        + (detaches ? " detaches=1 detached-for=" + detachedEpoch : "");
  }
}
