package io.baton.coordinator;

import java.util.concurrent.TimeUnit;

/**
 * Decides when a full GC is worthwhile and unlikely to delay a request, based on one CPU time sample per second. Does no I/O and reads no clock. Not thread-safe.
 */
final class IdleGcPolicy {
  /**
   * The CPU time per second up to which the process counts as idle. Hundreds of idle members stay below it.
   */
  static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(60);

  /**
   * The minimum amount of garbage that is worth a pause.
   */
  static final long LEAST_GARBAGE = 24L << 20;

  static final int LOOKS = 2;

  /**
   * A leader must be idle for longer, because a pause may cost it the leadership and more requests may be about to arrive.
   */
  static final int LOOKS_OF_A_LEADER = 10;

  /**
   * The minimum number of samples between two collections. Objects that survived the last one are probably still live.
   */
  static final int LOOKS_BETWEEN = 60;

  private long takenNanos;
  private int quietLooks;
  private int looksSince = LOOKS_BETWEEN;

  /**
   * Records the process's total CPU time. Must be called once per second.
   */
  void look(long processorNanos) {
    quietLooks = processorNanos - takenNanos <= QUIET_NANOS ? quietLooks + 1 : 0;
    takenNanos = processorNanos;
    looksSince++;
  }

  /**
   * Returns whether a full GC should run now.
   * @param used the bytes used in the old generation
   * @param lived the bytes of the old generation that survived the last collection
   */
  boolean isTimeToCollect(long used, long lived, boolean leads) {
    return quietLooks >= (leads ? LOOKS_OF_A_LEADER : LOOKS)
        && looksSince >= LOOKS_BETWEEN
        && used - lived >= Math.max(LEAST_GARBAGE, lived / 2);
  }

  /**
   * Records that a collection has finished. Its CPU time does not count as activity.
   */
  void collected(long processorNanos) {
    takenNanos = processorNanos;
    looksSince = 0;
  }
}
