package io.baton.agent.internal.protocol;

import io.baton.agent.internal.protocol.time.NanoTimes;

/**
 * The time between the end of a released lease's validity and the interrupt of its tasks, in which
 * a task that polls the lease can stop by itself. It never delays an {@link OverrunEscalation}.
 *
 * <p>The period follows a forced handover instead of preceding it, because the handover might be
 * aborted, and an invalid lease never becomes valid again. {@code runWhileActive} gets none,
 * because its task may wait for nothing but the interrupt.
 */
final class GracePeriod {
  static final long MAX_NANOS = NanoTimes.SECOND;

  private long endsAt = NanoTimes.DISTANT_PAST;
  private boolean sparesOnPassive;
  private boolean interruptWaits;

  /** Returns the length of a grace period that has to fit into the given time. */
  static long within(long nanos) {
    return Math.min(MAX_NANOS, nanos / 2);
  }

  /**
   * Begins the period, as the lease becomes invalid.
   *
   * @param outOfTime whether the tasks have used up the release's time. The interrupt that follows
   *     is then meant for them, and not for the {@code onPassive} that cleans up after them
   */
  void begin(long end, boolean outOfTime) {
    endsAt = end;
    sparesOnPassive = outOfTime;
  }

  /** Ends the period at the given time at the latest. */
  void limitTo(long end) {
    endsAt = Math.min(endsAt, end);
  }

  /** Takes over an interrupt if it is meant for the tasks, and returns whether it is. */
  boolean deferInterrupt(boolean tasksInFlight) {
    interruptWaits = tasksInFlight || sparesOnPassive;
    sparesOnPassive = false;
    return interruptWaits;
  }

  /** Returns when the deferred interrupt is due, or {@link NanoTimes#NEVER} if there is none. */
  long interruptAt() {
    return interruptWaits ? endsAt : NanoTimes.NEVER;
  }

  void clearInterrupt() {
    interruptWaits = false;
  }
}
