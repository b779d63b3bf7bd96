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
 * Runs one health check periodically. A run that exceeds its timeout counts as failed and is interrupted. No new run starts while the previous one is still running. Thread-safe.
 */
final class CheckLoop {
  private final Check check;
  private final CheckSettings settings;
  private final CheckResultCounter tally;
  private final ScheduledExecutorService timer;
  private final Executor threads;
  private final Runnable told;
  private volatile Verdict verdict;
  private volatile @Nullable Throwable cause;
  private @Nullable Look present;
  private boolean closed;

  /**
   * Creates a loop, which does nothing until {@link #start}.
   * @param timer schedules the runs and their timeouts; its tasks never block
   * @param threads executes the runs, which may block
   * @param told called after each run, on an arbitrary thread
   */
  CheckLoop(
      String name,
      Check check,
      CheckSettings settings,
      ScheduledExecutorService timer,
      Executor threads,
      Runnable told) {
    this.check = check;
    this.settings = settings;
    this.tally = new CheckResultCounter(name, settings);
    this.verdict = tally.verdict();
    this.timer = timer;
    this.threads = threads;
    this.told = told;
  }

  /**
   * Returns the latest verdict. Never blocks.
   */
  Verdict verdict() {
    return verdict;
  }

  /**
   * Returns the exception of the run that made the check unhealthy, or null if the check is healthy or that run threw nothing.
   */
  @Nullable Throwable cause() {
    return cause;
  }

  void start() {
    begin();
  }

  /**
   * Interrupts the current run, and starts no further ones.
   */
  synchronized void close() {
    closed = true;
    if (present != null) {
      present.interrupt();
    }
  }

  private void begin() {
    String failure = look();
    if (failure != null) {
      judge(failure, null);
    }
  }

  /**
   * Starts a run. Returns the reason if it could not be started, and null otherwise.
   */
  private synchronized @Nullable String look() {
    if (closed) {
      return null;
    }
    if (present != null) {
      return noAnswer();
    }
    Look look = new Look();
    present = look;
    try {
      threads.execute(look);
      look.alarm =
          timer.schedule(look::overdue, settings.timeout().toNanos(), TimeUnit.NANOSECONDS);
      return null;
    } catch (RuntimeException | Error e) {
      present = null;
      return "cannot start the check: " + e;
    }
  }

  /**
   * Records a result and schedules the next run. The callback is invoked outside the lock, because it may query other loops that invoke it too.
   */
  private void judge(@Nullable String failure, @Nullable Throwable thrown) {
    synchronized (this) {
      if (closed) {
        return;
      }
      if (failure == null) {
        tally.succeeded();
      } else {
        tally.failed(failure);
      }
      Verdict next = tally.verdict();
      if (!next.equals(verdict)) {
        cause = thrown;
        verdict = next;
      }
      var unused = timer.schedule(this::begin, settings.interval().toNanos(), TimeUnit.NANOSECONDS);
    }
    told.run();
  }

  private String noAnswer() {
    return "timed out after " + settings.timeout().toMillis() + " ms";
  }

  private synchronized void ended(Look look) {
    if (present == look) {
      present = null;
    }
  }

  /**
   * One run of the check. Its result is recorded once, when it finishes or times out.
   */
  private final class Look implements Runnable {
    private @Nullable Thread thread;
    private @Nullable ScheduledFuture<?> alarm;
    private boolean judged;

    @Override
    public void run() {
      String failure = null;
      Throwable thrown = null;
      synchronized (this) {
        thread = Thread.currentThread();
        if (judged) {
          thread.interrupt();
        }
      }
      try {
        check.run();
      } catch (Throwable e) {
        failure = text(e);
        thrown = e;
      }
      synchronized (this) {
        thread = null;
        Thread.interrupted();
      }
      ended(this);
      judgeOnce(failure, thrown);
    }

    private String text(Throwable e) {
      String message = e.getMessage();
      return message == null || message.isEmpty() ? CallbackRun.describe(e) : message;
    }

    private void overdue() {
      interrupt();
      judgeOnce(noAnswer(), null);
    }

    private void judgeOnce(@Nullable String failure, @Nullable Throwable thrown) {
      synchronized (this) {
        if (judged) {
          return;
        }
        judged = true;
      }
      ScheduledFuture<?> set = alarm;
      if (set != null) {
        set.cancel(false);
      }
      judge(failure, thrown);
    }

    synchronized void interrupt() {
      if (thread != null) {
        thread.interrupt();
      }
    }
  }
}
