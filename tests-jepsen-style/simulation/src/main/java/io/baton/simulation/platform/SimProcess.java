package io.baton.simulation.platform;

/**
 * One run of a program, which can be paused or permanently killed. Actions that are submitted
 * during a pause run in order when the pause ends.
 */
public final class SimProcess {
  private final SimScheduler scheduler;
  private boolean alive = true;
  private long pausedUntil;

  public SimProcess(SimScheduler scheduler) {
    this.scheduler = scheduler;
    this.pausedUntil = scheduler.now();
  }

  /**
   * Runs an action now, or when the current pause ends. Discards the action if the process is dead.
   */
  public void run(Runnable action) {
    if (!alive) {
      return;
    }
    if (scheduler.now() < pausedUntil) {
      scheduler.at(pausedUntil, () -> run(action));
    } else {
      action.run();
    }
  }

  public void pause(long nanos) {
    pausedUntil = Math.max(pausedUntil, scheduler.now() + nanos);
  }

  public void kill() {
    alive = false;
  }

  public boolean alive() {
    return alive;
  }

  /** Returns the time since which the process has run without a pause. It may be in the future. */
  public long runningSince() {
    return alive ? pausedUntil : Long.MAX_VALUE;
  }

  public boolean isRunning() {
    return alive && scheduler.now() >= pausedUntil;
  }
}
