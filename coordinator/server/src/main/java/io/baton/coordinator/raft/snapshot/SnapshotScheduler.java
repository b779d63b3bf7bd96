package io.baton.coordinator.raft.snapshot;

import io.baton.coordinator.raft.RaftConfig;
import io.baton.coordinator.service.port.SnapshotStore;
import io.baton.coordinator.service.port.SnapshotStore.Position;
import java.util.function.LongSupplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Takes a snapshot when one is due, and then purges the log up to it. Runs on a single thread,
 * which blocks on disk I/O.
 */
public final class SnapshotScheduler {
  private final RaftServer.Division division;
  private final LongSupplier appliedBytes;
  private final SnapshotStore snapshots;
  private final SnapshotTaker taker;
  private final SnapshotPolicy policy;
  private long purgedIndex = -1;
  private long keptEntries;

  /**
   * Creates a scheduler.
   *
   * @param appliedBytes the total size of the log entries that this process has applied
   */
  public SnapshotScheduler(
      RaftServer.Division division,
      RaftConfig config,
      LongSupplier appliedBytes,
      SnapshotStore snapshots,
      SnapshotTaker taker) {
    this.division = division;
    this.appliedBytes = appliedBytes;
    this.snapshots = snapshots;
    this.taker = taker;
    this.policy = new SnapshotPolicy(config, System.nanoTime());
    this.keptEntries = config.retention().keptEntries();
  }

  public void tick() {
    long applied = division.getInfo().getLastAppliedIndex();
    long newest = snapshots.newest().map(Position::index).orElse(-1L);
    if (applied <= newest) {
      return;
    }
    if (newest > purgedIndex) {
      purgeLog(newest);
    }
    long bytes = appliedBytes.getAsLong();
    if (!policy.isDue(newest, applied, bytes, snapshots.stateBytes(), System.nanoTime())) {
      return;
    }
    if (taker.take().isPresent()) {
      keptEntries = policy.keptEntries(applied - newest, bytes);
      policy.recordSnapshot(bytes, System.nanoTime());
    } else {
      policy.recordFailure(System.nanoTime());
    }
  }

  /** Purges the entries that the snapshot covers, except for those kept for slow followers. */
  private void purgeLog(long snapshotIndex) {
    RaftLog log = division.getRaftLog();
    var _ = log.purge(Math.min(snapshotIndex, log.getNextIndex() - 1 - keptEntries));
    purgedIndex = snapshotIndex;
  }
}
