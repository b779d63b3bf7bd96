package io.baton.agent.internal.protocol;

import io.baton.agent.internal.protocol.time.NanoTimes;

/**
 * Escalates against work that overruns an ended lease, lock or run (protocol rule 15).
 *
 * <p>The work is interrupted when the demote deadline passes. After the grant's frozen deadline
 * there are three more steps, at 0.4, 0.6 and 0.8 of the margin: an interrupt, the emergency hook
 * and, if configured, a halt of the process. The leader may grant it again only after the whole
 * margin. If a step runs late, the next one still waits for a fifth of the margin.
 *
 * <p>The spacing keeps a process that resumes late from being halted before its callback could run.
 * Only work that the agent has started is interrupted, because the owner of a bare lock may be any
 * thread.
 */
public final class OverrunEscalation {
  static final String OVERRUN_REASON = "the work was interrupted because it did not stop in time";

  /** The steps after the frozen deadline, in their order. */
  private enum Step {
    INTERRUPT,
    EMERGENCY,
    HALT,
    DONE;

    Step next() {
      return this == INTERRUPT ? EMERGENCY : this == EMERGENCY ? HALT : DONE;
    }
  }

  /** The work under an ended grant. The methods must not block. */
  public interface Work {
    void interrupt(CoreEffects effects);

    /** Called if the work is still running after its interrupt. */
    void onStuck(CoreEffects effects);

    void halt(CoreEffects effects);
  }

  private final long margin;
  private final long halfway;
  private long demoteBy;
  private long nextAt;
  private Step step = Step.INTERRUPT;

  /**
   * Creates an escalation that counts from the lease's frozen deadline, or from the end of the
   * lease if that was detected later.
   *
   * @param demoteBy when {@code onPassive} is overdue, regardless of the lease's remaining time
   */
  public OverrunEscalation(long frozenDeadline, long endedAt, long marginNanos, long demoteBy) {
    this.margin = marginNanos;
    this.halfway = endedAt + (Math.max(frozenDeadline, endedAt) - endedAt) / 2;
    this.demoteBy = demoteBy;
    this.nextAt = Math.max(frozenDeadline, endedAt) + margin / 5 * 2;
  }

  /** Takes the steps that are due, and returns whether the work was interrupted. */
  public boolean run(Work work, long now, CoreEffects effects, boolean haltWhenStuck) {
    boolean interrupted = false;
    if (now >= demoteBy) {
      demoteBy = NanoTimes.NEVER;
      work.interrupt(effects);
      interrupted = true;
    }
    if (!isDone() && now >= nextAt) {
      Step due = step;
      step = due.next(); // advance first, so that a failing step does not block the next one
      nextAt = isDone() ? NanoTimes.NEVER : Math.max(nextAt, now) + margin / 5;
      if (due == Step.INTERRUPT) {
        work.interrupt(effects);
        interrupted = true;
      } else if (due == Step.EMERGENCY) {
        work.onStuck(effects);
      } else if (haltWhenStuck) {
        work.halt(effects);
      }
    }
    return interrupted;
  }

  /** Returns whether every step has been taken. */
  public boolean isDone() {
    return step == Step.DONE;
  }

  /** Returns the midpoint between the end of the lease and its frozen deadline. */
  long halfway() {
    return halfway;
  }

  public long nextWake() {
    return Math.min(demoteBy, nextAt);
  }
}
