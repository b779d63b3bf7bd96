package io.baton.agent.internal.runtime;

import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finds a thread for each call of one group's listener: one of those for callbacks, or a spare one
 * where the call must not wait and they refuse it or don't come to it. What nobody takes is
 * stranded, for whoever notices. Under the agent's lock.
 */
final class CallbackDispatcher {
  private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final Executor callbacks;
  private final Executor spare;
  private volatile @Nullable CallbackRun present;
  private long since;
  private boolean queued;
  private boolean spared;
  private long strandedAt;

  CallbackDispatcher(Executor callbacks, Executor spare) {
    this.callbacks = callbacks;
    this.spare = spare;
  }

  /** The latest call; any thread may ask. */
  @Nullable CallbackRun present() {
    return present;
  }

  /** Takes on a call. {@link #look} starts it. */
  void begin(CallbackRun next, long now) {
    since = now;
    queued = false;
    spared = false;
    strandedAt = Long.MAX_VALUE;
    present = next;
  }

  /**
   * Does what it takes to start the present call; returns when to look again.
   *
   * <p>A call that no thread can be found for counts as slow: to call it failed would say of an
   * onPassive that never ran that the activity has stopped.
   */
  long look(long now) {
    CallbackRun call = present;
    if (call == null || call.hasBegun()) {
      return Long.MAX_VALUE;
    }
    queued = queued || offer(callbacks, call);
    if (!call.mustRun()) {
      return queued ? Long.MAX_VALUE : now + RETRY_NANOS;
    }
    if (!spared && (!queued || now - since >= PATIENCE_NANOS)) {
      spared = offer(spare, call);
      strandedAt = spared ? now + PATIENCE_NANOS : now;
    }
    if (now >= strandedAt) {
      return now + RETRY_NANOS;
    }
    return spared ? strandedAt : since + PATIENCE_NANOS;
  }

  private static boolean offer(Executor threads, CallbackRun call) {
    try {
      threads.execute(call);
      return true;
    } catch (RuntimeException | Error e) {
      return false;
    }
  }

  /** A call that must run and that no thread has come to; null: there is none. */
  @Nullable CallbackRun stranded(long now) {
    CallbackRun call = present;
    return call == null || call.hasBegun() || now < strandedAt ? null : call;
  }
}
