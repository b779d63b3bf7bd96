package io.baton.agent.internal.runtime;

import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finds a thread for each call to one group's listener. It uses the callback pool, and falls back
 * to a spare thread if the call is urgent and the pool rejects it or does not start it in time. An
 * urgent call that no pool starts is stranded, and any thread that detects this may run it. Guarded
 * by the agent's lock.
 */
final class CallbackDispatcher {
  private static final long START_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final Executor callbacks;
  private final Executor spare;
  private volatile @Nullable CallbackRun currentCall;
  private long since;
  private boolean queued;
  private boolean queuedOnSpare;
  private long strandedAt;

  CallbackDispatcher(Executor callbacks, Executor spare) {
    this.callbacks = callbacks;
    this.spare = spare;
  }

  /** Returns the latest call. Thread-safe. */
  @Nullable CallbackRun currentCall() {
    return currentCall;
  }

  /** Accepts a call, which the next {@link #dispatch} starts. */
  void submit(CallbackRun next, long now) {
    since = now;
    queued = false;
    queuedOnSpare = false;
    strandedAt = Long.MAX_VALUE;
    currentCall = next;
  }

  /**
   * Tries to start the current call, and returns when to try again.
   *
   * <p>A call that gets no thread counts as slow, not as failed. Otherwise an {@code onPassive}
   * that never ran would be taken to mean that the work has stopped.
   */
  long dispatch(long now) {
    CallbackRun call = currentCall;
    if (call == null || call.hasBegun()) {
      return Long.MAX_VALUE;
    }
    queued = queued || offer(callbacks, call);
    if (!call.isUrgent()) {
      return queued ? Long.MAX_VALUE : now + RETRY_NANOS;
    }
    if (!queuedOnSpare && (!queued || now - since >= START_TIMEOUT_NANOS)) {
      queuedOnSpare = offer(spare, call);
      strandedAt = queuedOnSpare ? now + START_TIMEOUT_NANOS : now;
    }
    if (now >= strandedAt) {
      return now + RETRY_NANOS;
    }
    return queuedOnSpare ? strandedAt : since + START_TIMEOUT_NANOS;
  }

  private static boolean offer(Executor threads, CallbackRun call) {
    try {
      threads.execute(call);
      return true;
    } catch (RuntimeException | Error e) {
      return false;
    }
  }

  /** Returns the urgent call that no thread has started in time, or null if there is none. */
  @Nullable CallbackRun strandedCall(long now) {
    CallbackRun call = currentCall;
    return call == null || call.hasBegun() || now < strandedAt ? null : call;
  }
}
