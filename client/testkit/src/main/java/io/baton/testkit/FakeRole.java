package io.baton.testkit;

import io.baton.agent.ActiveTask;
import io.baton.agent.Cause;
import io.baton.agent.ForcedStopException;
import io.baton.agent.Lease;
import io.baton.agent.LeaseTask;
import io.baton.agent.NotActiveException;
import io.baton.agent.RoleListener;
import io.baton.agent.internal.base.TaskGate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The lease of a {@link FakeAgent}, and the tasks and listeners that depend on it. Tasks pass
 * through the real agent's {@link TaskGate}. Thread-safe; listeners are called under the monitor.
 */
final class FakeRole {
  private static final Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE);

  /** The time between the end of a lease and the interrupt of its tasks in a forced stop. */
  private static final Duration GRACE_PERIOD = Duration.ofMillis(500);

  /** How long a caller waits for a task after its interrupt is due. */
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(5);

  private final String group;
  private final TaskGate gate = new TaskGate();
  private final List<RoleListener> listeners = new ArrayList<>();
  private final List<Runnable> observers = new CopyOnWriteArrayList<>();
  private @Nullable Term current;
  private @Nullable String forcedStop;
  private long epoch;
  private Duration demoteDeadline = FakeLease.DEFAULT_DEMOTE_DEADLINE;
  private volatile boolean closed;

  /** A lease from the call of {@code onActive} to the call of {@code onPassive}. */
  private static final class Term {
    final FakeLease lease;
    final CompletableFuture<Void> stopped = new CompletableFuture<>();
    boolean started;
    int finiteTasks;

    /** The threads that wait for the tasks, and will call {@code onPassive} themselves. */
    int waiters;

    @Nullable Cause stopCause;

    Term(FakeLease lease) {
      this.lease = lease;
    }
  }

  FakeRole(String group) {
    this.group = group;
  }

  synchronized void addListener(RoleListener listener) {
    listeners.add(listener);
  }

  /** Runs the observer now, and after each change. */
  synchronized void observe(Runnable observer) {
    observers.add(observer);
    observer.run();
  }

  synchronized void demoteDeadline(Duration time) {
    demoteDeadline = time;
    if (current != null) {
      current.lease.demoteDeadline(time);
    }
  }

  synchronized Duration demoteDeadline() {
    return current == null ? demoteDeadline : current.lease.demoteDeadline();
  }

  synchronized Optional<String> forcedStop() {
    return Optional.ofNullable(forcedStop);
  }

  boolean isClosed() {
    return closed;
  }

  /** Returns the lease if new work may begin under it. */
  synchronized Optional<Lease> lease() {
    return current != null && current.started && !current.lease.isReleaseRequested()
        ? Optional.of(current.lease)
        : Optional.empty();
  }

  synchronized Optional<Lease> awaitActive(Duration timeout) throws InterruptedException {
    await(() -> lease().isPresent() || closed, timeout);
    return lease();
  }

  // ------------------------------------------------------------------ changes by the test

  synchronized FakeLease activate() {
    if (!closed && current != null && current.stopCause != null) {
      passivate(current.stopCause);
    }
    if (current != null || closed) {
      throw new IllegalStateException(
          closed ? "the agent is closed" : "the agent is already active");
    }
    Term term = new Term(new FakeLease(group, 0, ++epoch));
    term.lease.demoteDeadline(demoteDeadline);
    current = term;
    try {
      callListeners(listener -> listener.onActive(term.lease));
    } catch (RuntimeException | Error e) {
      current = null;
      term.stopped.complete(null);
      throw e;
    }
    term.started = true;
    publish();
    advanceStop(term);
    return term.lease;
  }

  synchronized void passivate(Cause cause) {
    Term term = current;
    if (term == null || !term.started) {
      return;
    }
    current = null;
    forcedStop = null;
    term.lease.end();
    gate.interruptEndless(term.lease);
    try {
      publish();
      callListeners(listener -> {
        try {
          listener.onPassive(term.lease, cause);
        } catch (ForcedStopException e) {
          forcedStop = e.getMessage();
        }
      });
    } finally {
      term.stopped.complete(null);
    }
  }

  synchronized void releaseRequested(boolean requested) {
    Term term = current;
    if (term == null) {
      throw new IllegalStateException("the agent holds no lease; call activate() first");
    }
    term.lease.releaseRequested(requested || term.stopCause != null);
    if (requested) {
      gate.interruptEndless(term.lease);
    }
    publish();
  }

  // ------------------------------------------------------------------ stops by the service

  /** Gives up the lease, and calls {@code onPassive} once its tasks have returned. */
  synchronized void stop(Cause cause) {
    if (current != null) {
      stop(current, cause, current.lease.demoteDeadline());
    }
  }

  private void stop(Term term, Cause cause, Duration forceAfter) {
    if (term.stopCause == null) {
      term.stopCause = cause;
    }
    term.lease.releaseRequested(true);
    if (cause == Cause.FAILED || term.finiteTasks == 0) {
      term.lease.end();
    }
    gate.interruptEndless(term.lease);
    if (term.finiteTasks > 0) {
      after(forceAfter, () -> force(term.lease));
      publish();
    } else {
      awaitTasks(term, EXIT_TIMEOUT); // only an interrupted task of runWhileActive can be left
    }
  }

  private void force(FakeLease lease) {
    lease.end();
    after(GRACE_PERIOD, () -> gate.interruptAll(lease));
  }

  synchronized void close() {
    Term term = closed ? null : current;
    Duration deadline = term == null ? Duration.ZERO : term.lease.demoteDeadline();
    var _ = closeAsync(deadline);
    if (term != null && term.finiteTasks > 0) {
      awaitTasks(term, deadline.plus(EXIT_TIMEOUT));
    }
  }

  synchronized CompletableFuture<Void> closeAsync(Duration forceAfter) {
    Term term = current;
    boolean first = !closed;
    closed = true;
    notifyAll();
    if (term != null && first) {
      stop(term, Cause.CLOSING, forceAfter);
    }
    return term == null ? CompletableFuture.completedFuture(null) : term.stopped;
  }

  /** Waits unless the caller is a task, so that the exceptions of listeners reach the caller. */
  private void awaitTasks(Term term, Duration timeout) {
    term.waiters++;
    try {
      await(() -> gate.isInTask() || !gate.hasTask(term.lease), timeout);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      term.waiters--;
    }
    advanceStop(term);
  }

  private synchronized void advanceStop(Term term) {
    notifyAll();
    Cause cause = term.stopCause;
    if (cause != null && term.equals(current) && term.waiters == 0 && !gate.hasTask(term.lease)) {
      passivate(cause);
    }
  }

  // ------------------------------------------------------------------ tasks

  private record Running(Term term, TaskGate.Task task) {}

  <E extends Exception> boolean runUnder(Optional<Lease> lease, LeaseTask<E> task) throws E {
    Running running = lease.isEmpty() ? null : enter(lease.get(), false);
    if (running == null) {
      return false;
    }
    try {
      task.run(lease.get());
      return true;
    } finally {
      exitFinite(running);
    }
  }

  void runWhileActive(ActiveTask task) throws InterruptedException {
    gate.reserve(group);
    try {
      for (var next = awaitActive(FOREVER); next.isPresent(); next = awaitActive(FOREVER)) {
        Running running = enter(next.get(), true);
        if (running != null) {
          runEndless(running, task);
        }
      }
    } finally {
      gate.unreserve();
    }
  }

  private void runEndless(Running running, ActiveTask task) {
    Cause cause = Cause.RESIGNED;
    try {
      task.run(running.term().lease);
    } catch (InterruptedException e) {
      // The gate clears its own interrupt. Any other one ends the next wait.
      Thread.currentThread().interrupt();
    } catch (Exception e) {
      cause = e instanceof NotActiveException ? Cause.RESIGNED : Cause.PROMOTION_FAILED;
    } finally {
      exitEndless(running, cause);
    }
  }

  private synchronized @Nullable Running enter(Lease lease, boolean endless) {
    Term term = current;
    TaskGate.Task task = term == null ? null : gate.enter(lease, endless);
    if (term == null || task == null) {
      return null;
    }
    term.finiteTasks += endless ? 0 : 1;
    return new Running(term, task);
  }

  private synchronized void exitFinite(Running running) {
    gate.exit(running.task());
    running.term().finiteTasks--;
    advanceStop(running.term());
  }

  private synchronized void exitEndless(Running running, Cause cause) {
    boolean askedToStop = gate.exit(running.task());
    if (askedToStop) {
      advanceStop(running.term());
    } else {
      stop(cause);
    }
  }

  // ------------------------------------------------------------------ calls and waits

  private interface Callback {
    void call(RoleListener listener) throws Exception;
  }

  private void callListeners(Callback callback) {
    for (RoleListener listener : listeners) {
      try {
        callback.call(listener);
      } catch (Exception e) {
        throw new IllegalStateException("a listener threw an exception", e);
      }
    }
  }

  private synchronized void publish() {
    notifyAll();
    observers.forEach(Runnable::run);
  }

  private synchronized void await(BooleanSupplier condition, Duration timeout)
      throws InterruptedException {
    long startNanos = System.nanoTime();
    long remainingNanos = TimeUnit.NANOSECONDS.convert(timeout);
    while (!condition.getAsBoolean() && remainingNanos > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, remainingNanos);
      remainingNanos = TimeUnit.NANOSECONDS.convert(timeout) - (System.nanoTime() - startNanos);
    }
  }

  private static void after(Duration delay, Runnable action) {
    long nanos = TimeUnit.NANOSECONDS.convert(delay);
    CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, Runnable::run).execute(action);
  }
}
