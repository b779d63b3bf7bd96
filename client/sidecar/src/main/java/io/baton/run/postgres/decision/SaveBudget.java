package io.baton.run.postgres.decision;

/**
 * Limits the disk space of saved data. Nothing is deleted to make room, because a save may be the
 * only copy of its writes.
 *
 * @param savedBytes the size of the earlier saves of one kind
 * @param freeBytes the free space of their file system
 */
public record SaveBudget(long savedBytes, long freeBytes) {
  /**
   * Returns how much more free space a new save needs, or 0 if it fits. Afterwards, at least as
   * much must be free as all saves take.
   */
  public long shortfall(long newBytes) {
    return Math.max(0, (savedBytes + newBytes) - (freeBytes - newBytes));
  }
}
