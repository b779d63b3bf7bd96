package io.baton.coordinator.raft;

import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Detects that the core thread is stuck, for example on disk I/O. A stuck leader serves no requests and cannot step down by itself. A core thread that is applying a backlog, or accepting the agents of the previous leader, counts as busy and not as stuck. All ticks must come from one thread.
 * <p>The watchdog counts its own ticks instead of elapsed time, so a pause of the whole process is not mistaken for a stuck core thread.
 */
final class CoreThreadWatchdog {
  /**
   * The units of work between two ticks at which the core thread counts as busy.
   */
  private static final int BUSY = 3;

  private final Executor core;
  private final LongSupplier work;
  private final long patience;
  private final Runnable stuck;
  private volatile long answered;
  private long asked;
  private long waited;
  private long seen;

  /**
   * Creates a watchdog.
   * @param work a counter that grows by 1 for each small entry or message that the core thread handles, and by more for a large one
   * @param patience the number of ticks to wait for a response to a ping
   * @param stuck called each time the timeout elapses
   */
  CoreThreadWatchdog(Executor core, LongSupplier work, long patience, Runnable stuck) {
    this.core = core;
    this.work = work;
    this.patience = patience;
    this.stuck = stuck;
  }

  void tick() {
    long now = work.getAsLong();
    boolean working = now - seen >= BUSY;
    seen = now;
    if (answered == asked) {
      waited = 0;
      long question = ++asked;
      core.execute(() -> answered = question);
    } else if (working) {
      waited = 0;
    } else if (++waited % patience == 0) {
      stuck.run();
    }
  }
}
