package io.baton.agent.internal.health;

import io.baton.agent.health.Check;
import io.baton.agent.health.CheckResultCounter;
import io.baton.agent.health.CheckSettings;
import io.baton.agent.health.Verdict;
import io.baton.agent.internal.runtime.CallbackRun;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs one health check periodically. A run that exceeds its timeout counts as failed and is
 * interrupted. No new run starts while the previous one is still running. Thread-safe.
 */
final class CheckLoop {
  private final Check check;
  private final CheckSettings settings;
  private final CheckResultCounter counter;
  private final ScheduledExecutorService timer;
  private final Executor threads;
  private final Runnable onResult;
  private volatile Verdict verdict;
  private volatile @Nullable Throwable cause;
  private @Nullable CheckRun currentRun;
  private boolean closed;

  /**
   * Creates a loop, which does nothing until {@link #start}.
   *
   * @param timer schedules the runs and their timeouts; its tasks never block
   * @param threads executes the runs, which may block
   * @param onResult called after each run, on an arbitrary thread
   */
  CheckLoop(
      String name,
      Check check,
      CheckSettings settings,
      ScheduledExecutorService timer,
      Executor threads,
      Runnable onResult) {
    this.check = check;
    this.settings = settings;
    this.counter = new CheckResultCounter(name, settings);
    this.verdict = counter.verdict();
    this.timer = timer;
    this.threads = threads;
    this.onResult = onResult;
  }

  /** Returns the latest verdict. Never blocks. */
  Verdict verdict() {
    return verdict;
  }

  /**
   * Returns the exception of the run that made the check unhealthy, or null if the check is healthy
   * or that run threw nothing.
   */
  @Nullable Throwable cause() {
    return cause;
  }

  void start() {
    runOnce();
  }

  /** Interrupts the current run, and starts no further ones. */
  synchronized void close() {
    closed = true;
    if (currentRun != null) {
      currentRun.interrupt();
    }
  }

  private void runOnce() {
    String failure = startRun();
    if (failure != null) {
      recordResult(failure, null);
    }
  }

  /** Starts a run. Returns the reason if it could not be started, and null otherwise. */
  private synchronized @Nullable String startRun() {
    if (closed) {
      return null;
    }
    if (currentRun != null) {
      return timeoutMessage();
    }
    CheckRun checkRun = new CheckRun();
    currentRun = checkRun;
    try {
      threads.execute(checkRun);
      long timeoutNanos = TimeUnit.NANOSECONDS.convert(settings.timeout());
      checkRun.timeoutTask =
          timer.schedule(checkRun::onTimeout, timeoutNanos, TimeUnit.NANOSECONDS);
      return null;
    } catch (RuntimeException | Error e) {
      currentRun = null;
      return "cannot start the check: " + e;
    }
  }

  /**
   * Records a result and schedules the next run. The callback is invoked outside the lock, because
   * it may query other loops that invoke it too.
   */
  private void recordResult(@Nullable String failure, @Nullable Throwable thrown) {
    synchronized (this) {
      if (closed) {
        return;
      }
      if (failure == null) {
        counter.succeeded();
      } else {
        counter.failed(failure);
      }
      Verdict next = counter.verdict();
      if (!next.equals(verdict)) {
        cause = thrown;
        verdict = next;
      }
      long intervalNanos = TimeUnit.NANOSECONDS.convert(settings.interval());
      var unused = timer.schedule(this::runOnce, intervalNanos, TimeUnit.NANOSECONDS);
    }
    onResult.run();
  }

  private String timeoutMessage() {
    return "timed out after " + TimeUnit.MILLISECONDS.convert(settings.timeout()) + " ms";
  }

  private synchronized void onRunFinished(CheckRun checkRun) {
    if (currentRun == checkRun) {
      currentRun = null;
    }
  }

  /** One run of the check. Its result is recorded once, when it finishes or times out. */
  private final class CheckRun implements Runnable {
    private @Nullable Thread thread;
    private @Nullable ScheduledFuture<?> timeoutTask;
    private boolean recorded;

    @Override
    public void run() {
      String failure = null;
      Throwable thrown = null;
      synchronized (this) {
        thread = Thread.currentThread();
        if (recorded) {
          thread.interrupt();
        }
      }
      try {
        check.run();
      } catch (Throwable e) {
        failure = messageOf(e);
        thrown = e;
      }
      synchronized (this) {
        thread = null;
        Thread.interrupted();
      }
      onRunFinished(this);
      recordOnce(failure, thrown);
    }

    private String messageOf(Throwable e) {
      String message = e.getMessage();
      return message == null || message.isEmpty() ? CallbackRun.describe(e) : message;
    }

    private void onTimeout() {
      interrupt();
      recordOnce(timeoutMessage(), null);
    }

    private void recordOnce(@Nullable String failure, @Nullable Throwable thrown) {
      synchronized (this) {
        if (recorded) {
          return;
        }
        recorded = true;
      }
      ScheduledFuture<?> scheduled = timeoutTask;
      if (scheduled != null) {
        scheduled.cancel(false);
      }
      recordResult(failure, thrown);
    }

    synchronized void interrupt() {
      if (thread != null) {
        thread.interrupt();
      }
    }
  }
}
