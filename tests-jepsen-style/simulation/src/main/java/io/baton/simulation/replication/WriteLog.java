package io.baton.simulation.replication;

import org.jspecify.annotations.Nullable;

/**
 * An immutable log of writes. A write is identified by its offset and the epoch of the primary that
 * accepted it, so the log stores only one node for each epoch.
 */
public final class WriteLog {
  public static final WriteLog EMPTY = new WriteLog(null, 0, 0);

  /** The writes of all earlier epochs. */
  private final @Nullable WriteLog earlier;

  private final long epoch;
  private final long length;

  private WriteLog(@Nullable WriteLog earlier, long epoch, long length) {
    this.earlier = earlier;
    this.epoch = epoch;
    this.length = length;
  }

  public long length() {
    return length;
  }

  /** Returns the epoch of the primary that accepted the last write, or 0 if the log is empty. */
  public long lastEpoch() {
    return epoch;
  }

  /** Returns this log followed by a positive number of writes of the given epoch. */
  public WriteLog append(long writerEpoch, int writes) {
    return new WriteLog(writerEpoch == epoch ? earlier : this, writerEpoch, length + writes);
  }

  /** Returns the first writes of this log, or all of them if it is shorter. */
  public WriteLog prefix(long writes) {
    WriteLog node = this;
    while (node.earlier != null && node.earlier.length >= writes) {
      node = node.earlier;
    }
    return node.length <= writes ? node : new WriteLog(node.earlier, node.epoch, writes);
  }

  /** Returns whether this log has every write of the other. */
  public boolean contains(WriteLog other) {
    return length >= other.length && prefix(other.length).epoch == other.epoch;
  }

  /** Returns the writes that both logs have. */
  public WriteLog commonPrefix(WriteLog other) {
    WriteLog mine = prefix(other.length);
    WriteLog theirs = other.prefix(length);
    return mine.epoch == theirs.epoch
        ? mine
        : mine.prefix(Math.max(mine.epochStart(), theirs.epochStart())).commonPrefix(theirs);
  }

  private long epochStart() {
    return earlier == null ? 0 : earlier.length;
  }

  /** Returns how many writes of the other log this one lacks. */
  public long countLacking(WriteLog other) {
    return other.length() - other.commonPrefix(this).length();
  }

  @Override
  public String toString() {
    return length + " writes up to epoch " + epoch;
  }
}
