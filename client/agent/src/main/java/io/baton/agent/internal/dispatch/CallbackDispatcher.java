package io.baton.agent.internal.dispatch;

import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finds a thread for each call to one group's listener. A call is <em>urgent</em> if it is a stop,
 * or if a stop waits for it. Urgent calls run on the pool that has no limit, so that a stop never
 * waits for another group. An urgent call that this pool does not start in time is
 * <em>stranded</em>, and any thread that detects this may run it. Guarded by the agent's lock.
 */
public final class CallbackDispatcher {
  static final long START_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final Executor callbacks;
  private final Executor urgent;
  private volatile @Nullable CallbackRun currentCall;
  private boolean queued;
  private boolean queuedAsUrgent;
  private long strandedAt;

  public CallbackDispatcher(Executor callbacks, Executor urgent) {
    this.callbacks = callbacks;
    this.urgent = urgent;
  }

  /** Returns the latest call. Thread-safe. */
  public @Nullable CallbackRun currentCall() {
    return currentCall;
  }

  /** Accepts a call, which the next {@link #dispatch} starts. */
  public void submit(CallbackRun next) {
    queued = false;
    queuedAsUrgent = false;
    strandedAt = Long.MAX_VALUE;
    currentCall = next;
  }

  /**
   * Tries to start the current call, and returns when to try again.
   *
   * <p>A call that gets no thread counts as slow, not as failed. Otherwise an {@code onPassive}
   * that never ran would be taken to mean that the work has stopped.
   */
  public long dispatch(long now) {
    CallbackRun call = currentCall;
    if (call == null || call.hasBegun()) {
      return Long.MAX_VALUE;
    }
    if (!call.isUrgent()) {
      queued = queued || offer(callbacks, call);
      return queued ? Long.MAX_VALUE : now + RETRY_NANOS;
    }
    if (!queuedAsUrgent) {
      queuedAsUrgent = offer(urgent, call);
      strandedAt = queuedAsUrgent ? now + START_TIMEOUT_NANOS : now;
    }
    return now >= strandedAt ? now + RETRY_NANOS : strandedAt;
  }

  /** Submits a task, and returns whether the pool has accepted it. */
  public static boolean offer(Executor threads, Runnable task) {
    try {
      threads.execute(task);
      return true;
    } catch (RuntimeException | Error e) {
      return false;
    }
  }

  /** Returns the urgent call that no thread has started in time, or null if there is none. */
  public @Nullable CallbackRun strandedCall(long now) {
    CallbackRun call = currentCall;
    return call == null || call.hasBegun() || now < strandedAt ? null : call;
  }
}
