package io.baton.agent.internal.health;

import io.baton.agent.Reportable;
import io.baton.agent.health.Check;
import io.baton.agent.health.CheckSettings;
import io.baton.agent.health.Verdict;
import io.baton.agent.internal.base.FailureText;
import io.baton.agent.internal.base.RuntimeServices;
import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.concurrent.InternalErrors;
import io.baton.agent.internal.protocol.health.CheckDefinition;
import java.io.IOException;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Runs one health check periodically. A run that exceeds its timeout counts as failed and is
 * interrupted. No new run starts while the previous one is still running. Thread-safe.
 */
final class CheckLoop {
  private static final int MAX_CAUSES = 8;

  private final String name;
  private final Check check;
  private final CheckSettings settings;
  private final CheckResultCounter counter;
  private final ScheduledExecutorService timer;
  private final Executor threads;
  private final InternalErrors errors;
  private final AsyncLog log;
  private final Runnable onResult;
  private volatile Verdict verdict;
  private volatile OptionalLong passedAtNanos = OptionalLong.empty();
  private volatile OptionalLong silentSinceNanos = OptionalLong.empty();
  private volatile boolean responding;

  /** Whether the latest call of {@link #onResult} has returned. */
  private volatile boolean reported;

  private @Nullable CheckRun currentRun;
  private boolean closed;

  /** Identifies the timer that may start the next run, since a repeated step can set several. */
  private @Nullable Object currentTimer;

  /**
   * Creates a loop, which does nothing until {@link #start}.
   *
   * @param onResult called on any thread after a run, unless the check just keeps passing
   */
  CheckLoop(
      String name,
      Check check,
      CheckSettings settings,
      RuntimeServices runtime,
      Runnable onResult) {
    this.name = name;
    this.check = check;
    this.settings = settings;
    this.counter = new CheckResultCounter(name, settings);
    this.verdict = counter.verdict();
    this.timer = runtime.io();
    this.threads = runtime.observers();
    this.errors = runtime.errors();
    this.log = runtime.log();
    this.onResult = onResult;
  }

  /** Returns the latest verdict. Never blocks. */
  Verdict verdict() {
    return verdict;
  }

  ProbeStatus status(CheckDefinition definition) {
    return new ProbeStatus(
        SpecChecks.nameOf(definition),
        SpecChecks.addressOf(definition),
        verdict,
        passedAtNanos,
        silentSinceNanos);
  }

  OptionalLong passedAtNanos() {
    return passedAtNanos;
  }

  boolean isResponding() {
    return responding;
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

  private void onTimer(Object id) {
    synchronized (this) {
      if (!id.equals(currentTimer)) {
        return;
      }
    }
    runOnce();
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
          timer.schedule(
              errors.persistent(checkRun::onTimeout), timeoutNanos, TimeUnit.NANOSECONDS);
      return null;
    } catch (RuntimeException | Error e) {
      currentRun = null;
      return "cannot start the check: " + e.getClass().getName();
    }
  }

  /**
   * Records a result and schedules the next run. The callback is invoked outside the lock, because
   * it may query other loops that invoke it too.
   */
  private void recordResult(@Nullable String failure, @Nullable Throwable thrown) {
    boolean keepsPassing;
    synchronized (this) {
      if (closed) {
        return;
      }
      boolean responded = failure == null || (thrown != null && isResponse(thrown));
      keepsPassing = failure == null && responding && verdict.equals(Verdict.HEALTHY);
      if (responded != responding) {
        silentSinceNanos = responded ? OptionalLong.empty() : OptionalLong.of(System.nanoTime());
        responding = responded;
      }
      if (failure == null) {
        counter.succeeded();
        passedAtNanos = OptionalLong.of(System.nanoTime());
      } else {
        counter.failed(failure);
      }
      Verdict next = counter.verdict();
      if (!next.equals(verdict)) {
        if (thrown != null && FailureText.omitsDetails(thrown)) {
          Throwable cause = thrown instanceof Reportable ? thrown.getCause() : null;
          log.failure("check " + name + " has failed", cause == null ? thrown : cause);
        }
        verdict = next;
      }
      long intervalNanos = TimeUnit.NANOSECONDS.convert(settings.interval());
      Object id = new Object();
      var _ =
          timer.schedule(errors.persistent(() -> onTimer(id)), intervalNanos, TimeUnit.NANOSECONDS);
      currentTimer = id;
    }
    if (!keepsPassing || !reported) {
      reported = false;
      onResult.run();
      reported = true;
    }
  }

  /** A check reports a bad response in its own words, and passes on an error of the connection. */
  private static boolean isResponse(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES)
        .noneMatch(each ->
            each instanceof IOException
                && !(each instanceof Reportable || each instanceof SSLException));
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
    private @Nullable Throwable thrown;
    private final Runnable recordReturn =
        errors.persistent(() -> recordOnce(thrown == null ? null : FailureText.of(thrown), thrown));

    /** The thread that records the result. It may need several attempts. */
    private @Nullable Thread recorder;

    @Override
    public void run() {

      synchronized (this) {
        thread = Thread.currentThread();
        if (recorder != null) {
          thread.interrupt();
        }
      }
      try {
        check.run();
      } catch (Throwable e) {

        thrown = e;
      }
      synchronized (this) {
        thread = null;
        Thread.interrupted();
      }
      onRunFinished(this);
      recordReturn.run();
    }

    /** Takes the result first, because the interrupt ends the run with an error of its own. */
    private void onTimeout() {
      synchronized (this) {
        recorder = recorder == null ? Thread.currentThread() : recorder;
        interrupt();
      }
      recordOnce(timeoutMessage(), null);
    }

    private void recordOnce(@Nullable String failure, @Nullable Throwable thrown) {
      synchronized (this) {
        if (recorder != null && recorder != Thread.currentThread()) {
          return;
        }
        recorder = Thread.currentThread();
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
