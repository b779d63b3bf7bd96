package io.baton.agent.internal.health;

import io.baton.agent.Resync;
import io.baton.agent.internal.base.RuntimeServices;
import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.concurrent.InternalErrors;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs a member's resync on request, and retries it with exponential backoff until it succeeds. At
 * most one resync runs at a time. Thread-safe.
 */
public final class ResyncLoop implements AutoCloseable {
  /** Notified of each successful resync, on the thread that ran it. */
  public interface SuccessListener {
    /** Called with the value that {@link #generation()} had when the resync started. */
    void succeeded(long generation);
  }

  private static final long INITIAL_BACKOFF_MILLIS = 1_000;
  private static final long MAX_BACKOFF_MILLIS = 30_000;

  private final String group;
  private final Resync resync;
  private final Resync.Progress progress;
  private final ScheduledExecutorService timer;
  private final Executor threads;
  private final AsyncLog log;
  private final InternalErrors errors;
  private final SuccessListener listener;
  private @Nullable Thread worker;
  private boolean busy;
  private long generation;
  private long startGeneration;
  private boolean closed;
  private long backoffMillis = INITIAL_BACKOFF_MILLIS;

  /** Creates a loop, which does nothing until {@link #run}. */
  public ResyncLoop(
      String group,
      Resync resync,
      Resync.Progress progress,
      RuntimeServices runtime,
      SuccessListener listener) {
    this.group = group;
    this.resync = resync;
    this.progress = progress;
    this.timer = runtime.io();
    this.threads = runtime.observers();
    this.log = runtime.log();
    this.errors = runtime.errors();
    this.listener = listener;
  }

  /**
   * Marks the results of past and running resyncs as outdated, so that another resync must follow.
   * Never blocks.
   */
  public synchronized void invalidate() {
    generation++;
  }

  /**
   * Returns how often the data has become outdated. The result of a resync from another generation
   * must be ignored.
   */
  public synchronized long generation() {
    return generation;
  }

  /** Starts a resync unless one is in progress. Never blocks. */
  public synchronized void run() {
    if (!busy && !closed) {
      submit();
      busy = true;
    }
  }

  private void submit() {
    try {
      threads.execute(errors.persistent(this::attempt));
    } catch (RuntimeException | Error e) {
      scheduleRetry("could not be scheduled", e);
    }
  }

  private void attempt() {
    if (!enter()) {
      return;
    }
    Throwable failure = null;
    try {
      resync.run(progress);
    } catch (Throwable e) {
      failure = e;
    }
    exit();
    if (failure == null) {
      succeeded();
    } else {
      scheduleRetry("failed", failure);
    }
  }

  private synchronized boolean enter() {
    if (closed || worker != null) {
      return false;
    }
    worker = Thread.currentThread();
    startGeneration = generation;
    return true;
  }

  private synchronized void exit() {
    worker = null;
    Thread.interrupted();
  }

  /**
   * Starts again immediately if the result is already outdated, and notifies the listener
   * otherwise. The listener must detect a result that becomes outdated later.
   */
  private void succeeded() {
    long resultGeneration;
    synchronized (this) {
      backoffMillis = INITIAL_BACKOFF_MILLIS;
      resultGeneration = startGeneration;
      busy = resultGeneration != generation;
      if (busy) {
        submit();
        return;
      }
    }
    listener.succeeded(resultGeneration);
  }

  private synchronized void scheduleRetry(String outcome, Throwable failure) {
    if (closed) {
      return;
    }
    log.warn(
        "group " + group + ": resync " + outcome + "; retrying in " + backoffMillis + " ms",
        failure);
    var _ = timer.schedule(errors.persistent(this::submit), backoffMillis, TimeUnit.MILLISECONDS);
    backoffMillis = Math.min(2 * backoffMillis, MAX_BACKOFF_MILLIS);
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (worker != null) {
      worker.interrupt();
    }
  }
}
