package io.baton.agent.internal.protocol;

/**
 * Escalates against callbacks that overrun an ended lease (protocol rule 15).
 *
 * <p>The callback is interrupted when the demote deadline passes. After the lease's frozen deadline
 * there are three more steps, at 0.4, 0.6 and 0.8 of the margin: an interrupt, the emergency hook
 * and, if configured, a halt of the process. The leader may grant the slot again only after the
 * whole margin. If a step runs late, the next one still waits for a fifth of the margin.
 */
final class OverrunEscalation {
  static final String OVERRUN_REASON = "the work was interrupted because it did not stop in time";

  private static final int INTERRUPT = 0;
  private static final int EMERGENCY = 1;
  private static final int HALT = 2;
  private static final int DONE = 3;

  private final long margin;
  private final long halfway;
  private long demoteBy;
  private long nextAt;
  private int step = INTERRUPT;

  /**
   * Creates an escalation that counts from the lease's frozen deadline, or from the end of the
   * lease if that was detected later.
   *
   * @param demoteBy when {@code onPassive} is overdue, regardless of the lease's remaining time
   */
  OverrunEscalation(long frozenDeadline, long endedAt, long marginNanos, long demoteBy) {
    this.margin = marginNanos;
    this.halfway = endedAt + (Math.max(frozenDeadline, endedAt) - endedAt) / 2;
    this.demoteBy = demoteBy;
    this.nextAt = Math.max(frozenDeadline, endedAt) + margin / 5 * 2;
  }

  /** Takes the steps that are due, and returns whether the group's callback was interrupted. */
  boolean run(LeaseLifecycle lease, long now, CoreEffects effects, boolean haltWhenStuck) {
    boolean interrupted = false;
    if (now >= demoteBy) {
      demoteBy = NanoTimes.NEVER;
      interrupt(lease, effects);
      interrupted = true;
    }
    if (step != DONE && now >= nextAt) {
      int due = step++; // advance first, so that a failing step does not block the next one
      nextAt = step == DONE ? NanoTimes.NEVER : Math.max(nextAt, now) + margin / 5;
      runStep(due, lease, effects, haltWhenStuck);
      interrupted |= due == INTERRUPT;
    }
    return interrupted;
  }

  private static void interrupt(LeaseLifecycle lease, CoreEffects effects) {
    lease.markForced(OVERRUN_REASON);
    effects.interrupt(lease);
  }

  private static void runStep(
      int step, LeaseLifecycle lease, CoreEffects effects, boolean haltWhenStuck) {
    switch (step) {
      case INTERRUPT -> interrupt(lease, effects);
      case EMERGENCY -> effects.runEmergencyHook(lease);
      case HALT -> {
        if (haltWhenStuck) {
          effects.halt(lease);
        }
      }
      default -> throw new IllegalStateException("unknown escalation step " + step);
    }
  }

  /** Returns the midpoint between the end of the lease and its frozen deadline. */
  long halfway() {
    return halfway;
  }

  long nextWake() {
    return Math.min(demoteBy, nextAt);
  }
}
