package io.baton.coordinator.state.search;

import static io.baton.coordinator.state.search.Model.expect;

import io.baton.testing.checks.KeepsWrites;
import java.util.List;

/**
 * Checks each grant of a {@link ReplicationModel} against the acknowledged writes that the copies
 * really have. A write that a new primary lacks counts as lost once that primary serves, and no
 * longer speaks for the copies that have it.
 */
final class AcknowledgedWrites extends Part {
  /** The manual gives a member two attempts in a vacancy. */
  private static final int ATTEMPTS = 2;

  /** The reason why the last active primary was asked to stop, as the operator knows it. */
  enum Move {
    NONE,
    SWITCHOVER,
    DRAIN,
    FAILBACK,
    REVOKE,
    FAILOVER
  }

  /** The last primary that served, and the acknowledged writes that are not lost. */
  private String primary = "";

  private int acknowledged;
  private int count;
  private Move move = Move.NONE;
  private boolean primaryFailed;

  int count() {
    return count;
  }

  Move move() {
    return move;
  }

  boolean areAllIn(DataCopy copy) {
    return (acknowledged & ~copy.log) == 0;
  }

  boolean isPlannedMove() {
    return move == Move.SWITCHOVER || move == Move.DRAIN || move == Move.FAILBACK;
  }

  void begin(Move next) {
    move = next;
  }

  /** Records that a member has failed, which matters if it is the holder or the last primary. */
  void onFailed(DataCopy copy, boolean isHolder) {
    primaryFailed |= isHolder || copy.id.equals(primary);
  }

  void onStarted(DataCopy holder, List<DataCopy> copies) {
    serve(holder);
    begin(Move.NONE);
    primaryFailed = false;
    for (DataCopy copy : copies) {
      copy.attempts = 0;
    }
  }

  /** Acknowledges a new write, and returns its bit. */
  int add(DataCopy holder) {
    serve(holder);
    int write = 1 << count++;
    acknowledged |= write;
    return write;
  }

  private void serve(DataCopy holder) {
    primary = holder.id;
    acknowledged &= holder.log;
  }

  void checkGrant(DataCopy chosen, List<DataCopy> copies, boolean synchronous, long maxLag) {
    boolean lossless = KeepsWrites.checkLoss(counted(chosen), 0).isEmpty();
    expect(lossless || !synchronous, Violation.SYNCHRONOUS_GROUP_LOSES_WRITE);
    expect(lossless || !isPlannedMove() || primaryFailed, Violation.PLANNED_MOVE_LOSES_WRITE);
    for (DataCopy rival : copies) {
      if (rival.isAvailable() && !rival.late && rival.attempts < ATTEMPTS) {
        expect(
            KeepsWrites.checkRival(counted(chosen), counted(rival)).isEmpty(),
            Violation.STALE_COPY_PROMOTED);
      }
    }
    // The setting max-lag counts in offsets.
    KeepsWrites.Copy bySize =
        new KeepsWrites.Copy(chosen.id, DataCopy.size(acknowledged & ~chosen.log));
    expect(lossless || KeepsWrites.checkLoss(bySize, maxLag).isEmpty(), Violation.MAX_LAG_EXCEEDED);
  }

  private KeepsWrites.Copy counted(DataCopy copy) {
    return new KeepsWrites.Copy(copy.id, Integer.bitCount(acknowledged & ~copy.log));
  }
}
