package io.baton.coordinator.raft;

import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Notices that the core thread does nothing any more, as when it waits for a disk: it then answers
 * nobody and can't step down itself. One that applies what has piled up, or takes in the agents of
 * a former leader, is busy and not stuck. One thread.
 *
 * <p>It counts its own ticks and not the time, so that a process that was stopped as a whole is not
 * mistaken for one whose core thread is stuck.
 */
final class CoreThreadWatchdog {
  /** Small entries between two ticks. */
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
   * A watch over one thread.
   *
   * @param work grows by 1 with each small entry or message that it takes, and by more with a large
   *     one
   * @param patience ticks that may pass without an answer
   * @param stuck called each time that they passed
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
