package io.baton.agent.internal.health;

import io.baton.agent.Resync;
import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.runtime.SharedRuntime;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs a member's resync on request, and retries it with exponential backoff until it succeeds. At most one resync runs at a time. Thread-safe.
 */
final class ResyncLoop implements AutoCloseable {
  /**
   * Notified of each successful resync, on the thread that ran it.
   */
  interface Done {
    /**
     * Called with the value that {@link #generation()} had when the resync started.
     */
    void succeeded(long generation);
  }

  private static final long FIRST_PAUSE_MILLIS = 1_000;
  private static final long LONGEST_PAUSE_MILLIS = 30_000;

  private final String group;
  private final Resync resync;
  private final Resync.Progress progress;
  private final ScheduledExecutorService timer;
  private final Executor threads;
  private final AsyncLog log;
  private final Done done;
  private @Nullable Thread worker;
  private boolean busy;
  private long generation;
  private long begunUnder;
  private boolean closed;
  private long pauseMillis = FIRST_PAUSE_MILLIS;

  /**
   * Creates a loop, which does nothing until {@link #run}.
   */
  ResyncLoop(
      String group, Resync resync, Resync.Progress progress, SharedRuntime runtime, Done done) {
    this.group = group;
    this.resync = resync;
    this.progress = progress;
    this.timer = runtime.io();
    this.threads = runtime.observers();
    this.log = runtime.log();
    this.done = done;
  }

  /**
   * Marks the results of past and running resyncs as outdated, so that another resync must follow. Never blocks.
   */
  synchronized void outdate() {
    generation++;
  }

  /**
   * Returns how often the data has become outdated. The result of a resync from another generation must be ignored.
   */
  synchronized long generation() {
    return generation;
  }

  /**
   * Starts a resync unless one is in progress. Never blocks.
   */
  synchronized void run() {
    if (!busy && !closed) {
      busy = true;
      begin();
    }
  }

  private void begin() {
    try {
      threads.execute(this::attempt);
    } catch (RuntimeException | Error e) {
      again("could not be scheduled", e);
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
      again("failed", failure);
    }
  }

  private synchronized boolean enter() {
    if (closed) {
      return false;
    }
    worker = Thread.currentThread();
    begunUnder = generation;
    return true;
  }

  private synchronized void exit() {
    worker = null;
    Thread.interrupted();
  }

  /**
   * Starts again immediately if the result is already outdated, and notifies the listener otherwise. The listener must detect a result that becomes outdated later.
   */
  private void succeeded() {
    long began;
    synchronized (this) {
      pauseMillis = FIRST_PAUSE_MILLIS;
      began = begunUnder;
      busy = began != generation;
      if (busy) {
        begin();
        return;
      }
    }
    done.succeeded(began);
  }

  private synchronized void again(String what, Throwable failure) {
    if (closed) {
      return;
    }
    log.warn(
        "group " + group + ": resync " + what + "; retrying in " + pauseMillis + " ms", failure);
    var unused = timer.schedule(this::begin, pauseMillis, TimeUnit.MILLISECONDS);
    pauseMillis = Math.min(2 * pauseMillis, LONGEST_PAUSE_MILLIS);
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (worker != null) {
      worker.interrupt();
    }
  }
}
