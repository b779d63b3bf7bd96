package io.baton.coordinator.raft;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs a task on another thread after its input has changed, and otherwise only on every tenth
 * tick, so that the thread sleeps in an idle cluster. All ticks must come from one thread.
 */
final class ChangeDrivenTask {
  static final int IDLE_TICKS = 10;

  private final Executor thread;
  private final Runnable task;
  private final AtomicBoolean queued = new AtomicBoolean();
  private long lastInput;
  private int ticksLeft;

  ChangeDrivenTask(Executor thread, Runnable task) {
    this.thread = thread;
    this.task = task;
  }

  /** Queues the task if it is due, unless it is queued already. */
  void tick(long input) {
    if (input == lastInput && --ticksLeft > 0) {
      return;
    }
    lastInput = input;
    ticksLeft = IDLE_TICKS;
    if (!queued.getAndSet(true)) {
      thread.execute(() -> {
        queued.set(false);
        task.run();
      });
    }
  }
}
