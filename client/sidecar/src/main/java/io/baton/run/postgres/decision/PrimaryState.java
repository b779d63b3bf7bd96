package io.baton.run.postgres.decision;

/**
 * What a replica has learned about its primary.
 *
 * @param system the database system identifier
 * @param checkpointTimeline the timeline of the latest checkpoint
 * @param oldestSegment the number of the oldest segment in the primary's {@code pg_wal}
 * @param slot the state of the replica's slot
 */
public record PrimaryState(
    long system,
    TimelineHistory history,
    Promotions promotions,
    long checkpointTimeline,
    Wal wal,
    long oldestSegment,
    Slot slot) {
  /** The state of a replication slot. */
  public enum Slot {
    /** It does not exist, or retains no WAL. */
    UNUSABLE,
    IDLE,
    /** A connection holds it, but has confirmed nothing. */
    ACTIVE,
    STREAMING
  }

  /** Returns whether the primary has removed the WAL at the offset. */
  public boolean lacksWal(long offset) {
    return wal.segmentAt(offset) < oldestSegment;
  }
}
