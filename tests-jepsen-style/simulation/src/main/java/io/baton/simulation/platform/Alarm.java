package io.baton.simulation.platform;

/**
 * A timer that can be rescheduled cheaply. Postponing it schedules no new task: the existing task
 * runs, finds that it is too early, and reschedules itself.
 */
public final class Alarm {
  private static final long NEVER = Long.MAX_VALUE;

  private final SimScheduler scheduler;
  private final Runnable action;
  private long due = NEVER;
  private long pending = NEVER;

  public Alarm(SimScheduler scheduler, Runnable action) {
    this.scheduler = scheduler;
    this.action = action;
  }

  /** Sets the time at which the alarm fires. {@code Long.MAX_VALUE} cancels it. */
  public void set(long time) {
    due = time;
    if (time < pending) {
      pending = Math.max(time, scheduler.now());
      long scheduledAt = pending;
      scheduler.at(scheduledAt, () -> fire(scheduledAt));
    }
  }

  /** Sets the time at which the alarm fires, unless it is already set to fire earlier. */
  public void setEarlier(long time) {
    if (time < due) {
      set(time);
    }
  }

  private void fire(long scheduledAt) {
    if (scheduledAt != pending) {
      return;
    }
    pending = NEVER;
    if (due > scheduler.now()) {
      set(due);
    } else {
      due = NEVER;
      action.run();
    }
  }
}
