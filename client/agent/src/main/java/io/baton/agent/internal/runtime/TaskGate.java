package io.baton.agent.internal.runtime;

import io.baton.agent.Lease;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Ties tasks that run while active to their lease: they begin only while that is held, and
 * onPassive waits until they have returned. Guarded by itself.
 */
final class TaskGate {
  /** The task that a thread is in, of whatever group: tasks may begin others. */
  private static final ThreadLocal<@Nullable Task> INNERMOST = new ThreadLocal<>();

  private final List<Task> tasks = new ArrayList<>();
  private boolean claimed;

  /** A task at work. */
  static final class Task {
    private final Lease lease;
    private final boolean endless;
    private final Thread worker = Thread.currentThread();
    private final @Nullable Task outer = INNERMOST.get();
    private volatile boolean interrupted;

    private Task(Lease lease, boolean endless) {
      this.lease = lease;
      this.endless = endless;
    }
  }

  /** Reserves the gate for the calling thread's endless tasks. */
  synchronized void claim(String group) {
    if (isWorker()) {
      throw new IllegalStateException(
          "a task of group " + group + " can't wait for the next lease");
    }
    if (claimed) {
      throw new IllegalStateException("another thread runs while active in group " + group);
    }
    claimed = true;
  }

  synchronized void disclaim() {
    claimed = false;
  }

  /**
   * Begins a task on this thread; null if the lease is not held now, or is being released.
   *
   * @param endless whether it returns only when it is interrupted, so that the end of its lease has
   *     to do that at once
   */
  synchronized @Nullable Task enter(Lease held, boolean endless) {
    if (!held.isHeld() || held.isReleaseRequested()) {
      return null;
    }
    Task task = new Task(held, endless);
    tasks.add(task);
    INNERMOST.set(task);
    return task;
  }

  /**
   * Ends the task, on its thread; true if it was interrupted from here. That interrupt goes no
   * further; one that was meant for a task around it stays.
   */
  synchronized boolean exit(Task task) {
    tasks.remove(task);
    if (task.outer == null) {
      INNERMOST.remove();
    } else {
      INNERMOST.set(task.outer);
    }
    if (task.interrupted) {
      Thread.interrupted();
      for (Task around = task.outer; around != null; around = around.outer) {
        if (around.interrupted) {
          Thread.currentThread().interrupt();
        }
      }
    }
    notifyAll();
    return task.interrupted;
  }

  /** Whether a task is running on the calling thread. */
  synchronized boolean isWorker() {
    return tasks.stream().anyMatch(task -> task.worker == Thread.currentThread());
  }

  /** Whether a task ends the process. */
  synchronized boolean isExiting() {
    return tasks.stream().anyMatch(task -> ExitDetector.isIn(task.worker));
  }

  /** A lease has ended or is being released: interrupts its endless task, once. Doesn't wait. */
  synchronized void ended(Lease lease) {
    interruptTasks(lease, true);
  }

  /** Interrupts every task that runs under the lease; false if there is none. Doesn't wait. */
  synchronized boolean interruptAll(Lease lease) {
    interruptTasks(lease, false);
    return hasTask(lease);
  }

  /**
   * Waits until no task runs under the lease; each interrupt of the waiting thread is handed on to
   * the tasks, which it was meant for: onPassive, which follows, begins without one. Takes no
   * memory.
   */
  synchronized void awaitExit(Lease ended) {
    while (hasTask(ended)) {
      try {
        wait();
      } catch (InterruptedException e) {
        interruptTasks(ended, false);
      }
    }
  }

  private boolean hasTask(Lease lease) {
    for (int i = 0; i < tasks.size(); i++) {
      if (tasks.get(i).lease == lease) {
        return true;
      }
    }
    return false;
  }

  private void interruptTasks(Lease lease, boolean onlyEndless) {
    for (int i = 0; i < tasks.size(); i++) {
      Task task = tasks.get(i);
      if (task.lease == lease && (!onlyEndless || (task.endless && !task.interrupted))) {
        task.interrupted = true;
        task.worker.interrupt();
      }
    }
  }
}
