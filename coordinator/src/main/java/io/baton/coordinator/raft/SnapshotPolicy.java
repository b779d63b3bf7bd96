package io.baton.coordinator.raft;

import java.util.concurrent.TimeUnit;

/**
 * When this coordinator's snapshot is due: after some entries, after some time, and after some
 * bytes of the log, which is what a restart has to replay. Of three coordinators the second is a
 * third of each ahead of the first, and the third another, so that the disks of a majority have
 * only the log to write. One thread.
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
   * Whether one is due. Of a large state it costs much, so as much of the log may come together.
   *
   * @param newest the last entry in the newest snapshot; less than 0: there is none
   * @param applied the last entry that a new one would hold
   * @param appliedBytes of all entries since this process started
   * @param stateBytes of the state in the newest snapshot
   */
  boolean isDue(long newest, long applied, long appliedBytes, long stateBytes, long nowNanos) {
    return nowNanos - notBeforeNanos >= 0
        && (interval(applied) > interval(Math.max(0, newest))
            || nowNanos - takenNanos >= retention.snapshotEvery().toNanos()
            || appliedBytes - bytesWhenTaken >= Math.max(retention.snapshotLogBytes(), stateBytes));
  }

  /** There was no room, say: it costs as much as if there had been. */
  void failed(long nowNanos) {
    notBeforeNanos = nowNanos + PAUSE_NANOS;
  }

  void taken(long appliedBytes, long nowNanos) {
    takenNanos = nowNanos;
    bytesWhenTaken = appliedBytes;
  }

  /** By index, so that a restart changes nobody's turn. */
  private long interval(long index) {
    return (index + ahead(retention.snapshotEntries())) / retention.snapshotEntries();
  }

  private long ahead(long interval) {
    return interval / coordinators * turn;
  }
}
