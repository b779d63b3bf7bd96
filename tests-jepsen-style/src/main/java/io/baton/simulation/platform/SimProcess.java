package io.baton.simulation.platform;

/**
 * One run of a program: it can be paused, and killed for good. What comes while it is paused waits,
 * in order.
 */
public final class SimProcess {
  private final SimScheduler scheduler;
  private boolean alive = true;
  private long pausedUntil;

  public SimProcess(SimScheduler scheduler) {
    this.scheduler = scheduler;
  }

  /** Runs an action of this process, now or when it goes on; never once it is dead. */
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

  public boolean running() {
    return alive && scheduler.now() >= pausedUntil;
  }
}
