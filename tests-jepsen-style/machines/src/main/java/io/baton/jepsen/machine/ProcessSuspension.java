package io.baton.jepsen.machine;

/**
 * A handle that keeps one process frozen or throttled. Releasing it affects only this suspension
 * and the process that it was created for, never a restarted process. If the process has exited,
 * there is nothing to release. Thread-safe.
 */
public interface ProcessSuspension {
  /** Releases the suspension. Further calls have no effect. */
  void release();

  /** Runs the action if the process is still frozen, and returns whether it ran. */
  boolean runWhileFrozen(Runnable action);
}
