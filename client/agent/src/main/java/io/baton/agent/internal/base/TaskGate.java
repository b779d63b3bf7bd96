package io.baton.agent.internal.base;

import io.baton.agent.Grant;
import io.baton.agent.Lease;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ties tasks to the lease, lock or run that they run under, so that they can be interrupted and
 * awaited. A task starts only while its lease is held, and {@code onPassive} waits until the
 * lease's tasks have returned or are stuck. The test kit's fake uses it too. Thread-safe.
 *
 * <p>An interrupt can block, so the gate's monitor is never held during one.
 */
@SuppressWarnings("ReferenceEquality") // Grants are compared by identity.
public final class TaskGate {
  /** The innermost task of the current thread, in any group. Tasks may be nested. */
  private static final ThreadLocal<@Nullable Task> INNERMOST = new ThreadLocal<>();

  private final List<Task> tasks = new ArrayList<>();
  private boolean reserved;
  private long lastNumber;

  /** A running task. */
  public static final class Task {
    private final Grant grant;
    private final boolean endless;
    private final Thread worker = Thread.currentThread();
    private final @Nullable Task outer = INNERMOST.get();
    private final long number;
    private volatile boolean interrupted;
    private boolean exited;

    /** Guarded by the gate's monitor. */
    private boolean stuck;

    private Task(Grant grant, boolean endless, long number) {
      this.number = number;
      this.grant = grant;
      this.endless = endless;
    }

    /** Returns whether the gate has interrupted the task. */
    public boolean isInterrupted() {
      return interrupted;
    }

    private synchronized void interrupt(boolean onlyEndless) {
      if (!exited && (!onlyEndless || (endless && !interrupted))) {
        interrupted = true;
        worker.interrupt();
      }
    }

    private synchronized void markExited() {
      exited = true;
    }
  }

  /** Returns the grants of the calling thread's tasks in all gates, innermost first. */
  public static Stream<Grant> grantsOfCurrentThread() {
    return Stream.iterate(INNERMOST.get(), Objects::nonNull, task -> task.outer)
        .map(task -> task.grant);
  }

  /** Reserves the gate for the calling thread's {@code runWhileActive} loop. */
  public synchronized void reserve(String group) {
    if (isInTask()) {
      throw new IllegalStateException(
          "runWhileActive cannot be called from within a task of group " + group);
    }
    if (reserved) {
      throw new IllegalStateException(
          "another thread is already in runWhileActive for group " + group);
    }
    reserved = true;
  }

  public synchronized void unreserve() {
    reserved = false;
  }

  /**
   * Registers a task on the calling thread. Returns null if the lease is not held, or is being
   * released.
   *
   * @param endless whether the task runs until it is interrupted, and so must be interrupted as
   *     soon as its lease ends
   */
  public synchronized @Nullable Task enter(Lease held, boolean endless) {
    return !held.isHeld() || held.isReleaseRequested() ? null : add(held, endless);
  }

  /** Registers a task on the calling thread. The caller checks afterwards that it may begin. */
  public synchronized Task enter(Grant grant) {
    return add(grant, false);
  }

  private Task add(Grant grant, boolean endless) {
    Task task = new Task(grant, endless, ++lastNumber);
    tasks.add(task);
    INNERMOST.set(task);
    return task;
  }

  /**
   * Unregisters a task, on the task's thread, and returns whether this gate interrupted it. That
   * interrupt is cleared, but one that was meant for an enclosing task is kept.
   */
  public boolean exit(Task task) {
    task.markExited();
    synchronized (this) {
      tasks.remove(task);
      notifyAll();
    }
    if (task.outer == null) {
      INNERMOST.remove();
    } else {
      INNERMOST.set(task.outer);
    }
    if (task.interrupted) {
      Thread.interrupted();
      for (Task enclosing = task.outer; enclosing != null; enclosing = enclosing.outer) {
        if (enclosing.interrupted) {
          Thread.currentThread().interrupt();
        }
      }
    }
    return task.interrupted;
  }

  public synchronized boolean isEmpty() {
    return tasks.isEmpty();
  }

  /** Returns whether a task is running on the calling thread. */
  public synchronized boolean isInTask() {
    return tasks.stream().anyMatch(task -> task.worker == Thread.currentThread());
  }

  /** Returns whether a task is blocked in {@code System.exit}. */
  public synchronized boolean isExiting() {
    return tasks.stream().anyMatch(task -> ExitDetector.isInExit(task.worker));
  }

  /**
   * Interrupts the endless task of a lease that has ended or is being released, at most once. Does
   * not wait.
   */
  public void interruptEndless(Lease lease) {
    var _ = interruptTasks(lease, true);
  }

  /**
   * Interrupts every task that runs under the grant, and returns whether there is any. Does not
   * wait.
   */
  public boolean interruptAll(Grant grant) {
    return interruptTasks(grant, false);
  }

  /**
   * Waits until no task runs under the lease. An interrupt of the waiting thread is meant for the
   * tasks and is forwarded to them, so {@code onPassive} starts without a pending interrupt. Does
   * not allocate.
   */
  public void awaitExit(Lease endedLease) {
    await(endedLease, true);
  }

  /**
   * Like {@link #awaitExit}, but does not wait for tasks that are {@linkplain #markStuck stuck}.
   */
  public void awaitExitUnlessStuck(Lease endedLease) {
    await(endedLease, false);
  }

  /** Records that the grant's tasks have ignored their interrupt, and that its time has run out. */
  public synchronized void markStuck(Grant grant) {
    for (int i = 0; i < tasks.size(); i++) {
      tasks.get(i).stuck |= tasks.get(i).grant == grant;
    }
    notifyAll();
  }

  private void await(Lease endedLease, boolean evenIfStuck) {
    while (!tryAwait(endedLease, evenIfStuck)) {
      var _ = interruptTasks(endedLease, false);
    }
  }

  /** Returns false if the wait was interrupted. No task enters under a lease that has ended. */
  private synchronized boolean tryAwait(Lease endedLease, boolean evenIfStuck) {
    try {
      for (Task task = lastTask(endedLease, Long.MAX_VALUE);
          task != null && (evenIfStuck || !task.stuck);
          task = lastTask(endedLease, Long.MAX_VALUE)) {
        wait();
      }
      return true;
    } catch (InterruptedException | OutOfMemoryError e) { // the exception needs memory
      return false;
    }
  }

  /** Returns whether the grant has several tasks, which are all nested on one thread. */
  public synchronized boolean hasOnlyNestedTasks(Grant grant) {
    Task last = lastTask(grant, Long.MAX_VALUE);
    return last != null
        && lastTask(grant, last.number) != null
        && tasks.stream().allMatch(task -> task.grant != grant || task.worker == last.worker);
  }

  /** Returns whether a task runs under the grant. */
  public boolean hasTask(Grant grant) {
    return lastTask(grant, Long.MAX_VALUE) != null;
  }

  /** Returns whether any task runs under the grant. */
  private boolean interruptTasks(Grant grant, boolean onlyEndless) {
    Task last = lastTask(grant, Long.MAX_VALUE);
    for (Task task = last; task != null; task = lastTask(grant, task.number)) {
      task.interrupt(onlyEndless);
    }
    return last != null;
  }

  /** Returns the grant's latest task whose number is below the limit, or null if there is none. */
  private synchronized @Nullable Task lastTask(Grant grant, long limit) {
    for (int i = tasks.size() - 1; i >= 0; i--) {
      Task task = tasks.get(i);
      if (task.grant == grant && task.number < limit) {
        return task;
      }
    }
    return null;
  }
}
