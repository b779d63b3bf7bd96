package io.baton.coordinator.raft;

import io.baton.coordinator.service.SnapshotStore;
import io.baton.coordinator.service.SnapshotStore.Position;
import java.util.function.LongSupplier;
import org.apache.ratis.protocol.RaftClientReply;

/**
 * Takes a snapshot when one is due, and lets Ratis forget the log behind it. One thread, which
 * waits for the disk.
 */
final class SnapshotScheduler {
  private final RatisLog log;
  private final LongSupplier appliedBytes;
  private final SnapshotStore snapshots;
  private final SnapshotTaker taker;
  private final SnapshotPolicy turns;
  private volatile long forgotten = -1;

  /**
   * Nothing is due yet.
   *
   * @param appliedBytes how much of the log this process has applied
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
    this.turns = new SnapshotPolicy(config, System.nanoTime());
  }

  void tick() {
    long applied = log.division().getInfo().getLastAppliedIndex();
    long newest = snapshots.newest().map(Position::index).orElse(-1L);
    if (applied <= newest) {
      return;
    }
    if (newest > forgotten) {
      forgetLog(newest);
    }
    long bytes = appliedBytes.getAsLong();
    if (!turns.isDue(newest, applied, bytes, snapshots.stateBytes(), System.nanoTime())) {
      return;
    }
    if (taker.take().isPresent()) {
      turns.taken(bytes, System.nanoTime());
    } else {
      turns.failed(System.nanoTime());
    }
  }

  /** Ratis refuses while it loads a snapshot: then the next tick asks again. */
  private void forgetLog(long upTo) {
    var unused =
        log.forgetBehindSnapshot()
            .thenApply(RaftClientReply::isSuccess)
            .thenAccept(done -> forgotten = done ? Math.max(forgotten, upTo) : forgotten);
  }
}
