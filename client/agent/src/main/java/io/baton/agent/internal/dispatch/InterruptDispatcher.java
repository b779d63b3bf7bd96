package io.baton.agent.internal.dispatch;

import io.baton.agent.internal.concurrent.AsyncLog;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

/**
 * Finds a thread for each interrupt of the service's work, as {@link CallbackDispatcher} does for
 * urgent calls. An interrupt can block: it closes the channel that its target is using, which waits
 * for a stalled disk. It must then delay neither other interrupts nor the watchdog. Guarded by the
 * agent's lock.
 */
public final class InterruptDispatcher {
  private final Executor urgent;
  private final AsyncLog log;
  private final Queue<Runnable> pending = new ConcurrentLinkedQueue<>();
  private final Runnable runNext = this::runNext;
  private int undispatched;
  private volatile long strandedAt = Long.MAX_VALUE;

  public InterruptDispatcher(Executor urgent, AsyncLog log) {
    this.urgent = urgent;
    this.log = log;
  }

  /** Accepts an interrupt, which the next {@link #dispatch} starts. */
  public void submit(Runnable interrupt) {
    if (pending.isEmpty()) {
      strandedAt = Long.MAX_VALUE;
    }
    pending.add(interrupt);
    undispatched++;
  }

  /** Starts the new interrupts, and returns when to call {@link #runStranded}. */
  public long dispatch(long now) {
    for (; undispatched > 0; undispatched--) {
      boolean queued = CallbackDispatcher.offer(urgent, runNext);
      strandedAt =
          Math.min(strandedAt, queued ? now + CallbackDispatcher.START_TIMEOUT_NANOS : now);
    }
    if (pending.isEmpty()) {
      return Long.MAX_VALUE;
    }
    return now >= strandedAt ? now + CallbackDispatcher.RETRY_NANOS : strandedAt;
  }

  /** Runs the interrupts that no thread has started in time. The caller must not hold the lock. */
  public void runStranded(long now) {
    while (now >= strandedAt && !pending.isEmpty()) {
      runNext();
    }
  }

  private void runNext() {
    Runnable next = pending.poll();
    try {
      if (next != null) {
        next.run();
      }
    } catch (Throwable e) {
      log.error("failed to interrupt a callback or task", e);
    }
  }
}
