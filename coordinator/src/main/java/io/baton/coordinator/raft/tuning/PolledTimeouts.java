package io.baton.coordinator.raft.tuning;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.ratis.util.JavaUtils;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.TimeoutExecutor;
import org.apache.ratis.util.function.CheckedRunnable;

/**
 * Runs timeout tasks when its owner polls for them. Ratis's own timer wakes a thread for every
 * request and heartbeat, seconds after the response has arrived. Tasks run in the order in which
 * they were added, so they should all have the same timeout.
 */
final class PolledTimeouts implements TimeoutExecutor {
  private final Queue<Task> tasks = new ConcurrentLinkedQueue<>();
  private final LongSupplier nanoTime;

  private record Task(long dueNanos, Runnable action) {}

  PolledTimeouts(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  @Override
  public int getTaskCount() {
    return tasks.size();
  }

  @Override
  public <E extends Throwable> void onTimeout(
      TimeDuration timeout, CheckedRunnable<E> task, Consumer<E> errorHandler) {
    Runnable action =
        () -> {
          try {
            task.run();
          } catch (Throwable e) {
            errorHandler.accept(JavaUtils.cast(e));
          }
        };
    tasks.add(new Task(nanoTime.getAsLong() + timeout.toLong(TimeUnit.NANOSECONDS), action));
  }

  /** Runs the tasks that are due. Must be called from a single thread. */
  void runDue() {
    long now = nanoTime.getAsLong();
    for (Task next = tasks.peek();
        next != null && now - next.dueNanos() >= 0;
        next = tasks.peek()) {
      tasks.remove().action().run();
    }
  }
}
