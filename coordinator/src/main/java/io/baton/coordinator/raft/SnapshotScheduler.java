package io.baton.coordinator.raft;

import io.baton.coordinator.raft.tuning.RatisFields;
import io.baton.coordinator.service.SnapshotStore;
import io.baton.coordinator.service.SnapshotStore.Position;
import java.util.function.LongSupplier;
import org.apache.ratis.protocol.RaftClientReply;

/**
 * Takes a snapshot when one is due, and then lets Ratis purge the log up to it. Runs on a single
 * thread, which blocks on disk I/O.
 */
final class SnapshotScheduler {
  private final RatisLog log;
  private final LongSupplier appliedBytes;
  private final SnapshotStore snapshots;
  private final SnapshotTaker taker;
  private final SnapshotPolicy policy;
  private volatile long purgedIndex = -1;

  /**
   * Creates a scheduler.
   *
   * @param appliedBytes the total size of the log entries that this process has applied
   */
  SnapshotScheduler(
      RatisLog log,
      RaftConfig config,
      LongSupplier appliedBytes,
      SnapshotStore snapshots,
      SnapshotTaker taker) {
    this.log = log;
    this.appliedBytes = appliedBytes;
    this.snapshots = snapshots;
    this.taker = taker;
    this.policy = new SnapshotPolicy(config, System.nanoTime());
  }

  void tick() {
    long applied = log.division().getInfo().getLastAppliedIndex();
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
      RatisFields.set(
          log.division().getRaftLog(),
          "purgePreservation",
          policy.keptEntries(applied - newest, bytes));
      policy.recordSnapshot(bytes, System.nanoTime());
    } else {
      policy.recordFailure(System.nanoTime());
    }
  }

  /**
   * Requests a log purge. Ratis rejects the request while it is loading a snapshot, in which case
   * the next tick retries.
   */
  private void purgeLog(long upTo) {
    var unused =
        log.purgeUpToSnapshot()
            .thenApply(RaftClientReply::isSuccess)
            .thenAccept(done -> purgedIndex = done ? Math.max(purgedIndex, upTo) : purgedIndex);
  }
}
