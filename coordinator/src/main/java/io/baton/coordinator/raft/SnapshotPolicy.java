package io.baton.coordinator.raft;

import java.util.concurrent.TimeUnit;

/**
 * Decides when this coordinator takes a snapshot: after a number of entries, a time interval, or a number of log bytes. The last one limits how much a restart has to replay.
 * <p>The coordinators' schedules are staggered, so that the disks of a majority only have the log to write at any time. With three coordinators, for example, they are offset by a third of each interval. Not thread-safe.
 */
final class SnapshotPolicy {
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final RaftConfig.Retention retention;
  private final int turn;
  private final int coordinators;
  private long takenNanos;
  private long notBeforeNanos;
  private long bytesWhenTaken;

  SnapshotPolicy(RaftConfig config, long nowNanos) {
    this.retention = config.retention();
    this.turn =
        (int)
            config.coordinators().stream()
                .filter(peer -> peer.id().compareTo(config.self()) < 0)
                .count();
    this.coordinators = config.coordinators().size();
    this.notBeforeNanos = nowNanos;
    this.takenNanos = nowNanos - ahead(retention.snapshotEvery().toNanos());
    this.bytesWhenTaken = -ahead(retention.snapshotLogBytes());
  }

  /**
   * Returns whether a snapshot is due. Snapshots of a large state are expensive, so the byte threshold is at least the size of the state.
   * @param newest the last index in the newest snapshot, or a negative value if there is none
   * @param applied the last index that a new snapshot would include
   * @param appliedBytes the total size of the entries applied since this process started
   * @param stateBytes the size of the state in the newest snapshot
   */
  boolean isDue(long newest, long applied, long appliedBytes, long stateBytes, long nowNanos) {
    return nowNanos - notBeforeNanos >= 0
        && (interval(applied) > interval(Math.max(0, newest))
            || nowNanos - takenNanos >= retention.snapshotEvery().toNanos()
            || appliedBytes - bytesWhenTaken >= Math.max(retention.snapshotLogBytes(), stateBytes));
  }

  /**
   * Delays the next attempt after a failure, such as a lack of disk space. A failed attempt costs as much as a successful one.
   */
  void failed(long nowNanos) {
    notBeforeNanos = nowNanos + PAUSE_NANOS;
  }

  void taken(long appliedBytes, long nowNanos) {
    takenNanos = nowNanos;
    bytesWhenTaken = appliedBytes;
  }

  /**
   * Returns the number of the snapshot interval that contains the index. It depends only on the index, so restarts do not shift the staggering.
   */
  private long interval(long index) {
    return (index + ahead(retention.snapshotEntries())) / retention.snapshotEntries();
  }

  private long ahead(long interval) {
    return interval / coordinators * turn;
  }
}
