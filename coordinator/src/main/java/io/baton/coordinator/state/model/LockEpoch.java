package io.baton.coordinator.state.model;

/** The epoch of the last claim. Locks leave no history, so they can't count by revisions. */
public record LockEpoch(long last) implements Entity {
  /** Before the first claim; no part of the image. */
  public static final LockEpoch NONE = new LockEpoch(0);

  public static final Key KEY = new Key(Kind.LOCK_EPOCH, "", "", 0);

  @Override
  public Key key() {
    return KEY;
  }

  /**
   * It keeps up with the wall clock, a million a second, so that it grows even where the state was
   * copied back and nobody has noticed. A wrong clock makes it leap, never fall.
   */
  public long next(long atMillis) {
    return Math.max(last + 1, Math.min(atMillis, Long.MAX_VALUE >> 12) << 10);
  }

  /**
   * Rule 20: above the backup's. The wall clock has to take it above what was granted since: a
   * greater leap would outrun that clock, and a second restore would repeat epochs.
   */
  public LockEpoch restored() {
    return new LockEpoch(last + (1L << 32));
  }
}
