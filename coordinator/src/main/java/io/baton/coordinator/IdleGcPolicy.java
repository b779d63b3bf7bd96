package io.baton.coordinator;

import java.util.concurrent.TimeUnit;

/**
 * When a collection of old objects disturbs nobody, by looks that are a second apart. Pure; one
 * thread.
 */
final class IdleGcPolicy {
  /** Less processor time in a second is what hundreds of idle members take. */
  static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(60);

  /** Less is not worth a pause. */
  static final long LEAST_GARBAGE = 24L << 20;

  static final int LOOKS = 2;

  /** A pause may cost a leader its office: not while somebody may be about to ask for something. */
  static final int LOOKS_OF_A_LEADER = 10;

  /** What was not collected the last time lives, and is not looked at again soon. */
  static final int LOOKS_BETWEEN = 60;

  private long takenNanos;
  private int quietLooks;
  private int looksSince = LOOKS_BETWEEN;

  /** Another second has passed. */
  void look(long processorNanos) {
    quietLooks = processorNanos - takenNanos <= QUIET_NANOS ? quietLooks + 1 : 0;
    takenNanos = processorNanos;
    looksSince++;
  }

  /**
   * Whether now is the time.
   *
   * @param used bytes of old objects
   * @param lived what the last collection left of them
   */
  boolean isTimeToCollect(long used, long lived, boolean leads) {
    return quietLooks >= (leads ? LOOKS_OF_A_LEADER : LOOKS)
        && looksSince >= LOOKS_BETWEEN
        && used - lived >= Math.max(LEAST_GARBAGE, lived / 2);
  }

  /** What that took doesn't count as work. */
  void collected(long processorNanos) {
    takenNanos = processorNanos;
    looksSince = 0;
  }
}
