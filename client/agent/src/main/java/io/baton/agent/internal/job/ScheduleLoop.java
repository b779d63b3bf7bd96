package io.baton.agent.internal.job;

import io.baton.agent.internal.concurrent.InternalErrors;
import io.baton.agent.job.Schedule;
import io.baton.agent.job.ScheduledJob;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Carries out the steps of a scheduled job, one at a time. Each step is a task of its own on the
 * executor, so a job that waits for its due time occupies no thread.
 */
final class ScheduleLoop implements ScheduledJob {
  /** The longest sleep between two steps, which bounds the time to notice a clock change. */
  private static final long MAX_SLEEP_MILLIS = 10_000;

  private static final long RETRY_MILLIS = 1_000;

  private final JobDriver driver;
  private final SchedulePlanner planner;
  private final JobLog log;
  private final ScheduledExecutorService timer;
  private final Executor executor;
  private final InternalErrors errors;
  private final Runnable retryLater;
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();
  private boolean stopping;
  private boolean inStep;
  private boolean woken;

  /** Identifies the timer that may start the next step. It is 0 while none may. */
  private long timerNumber;

  private long lastTimerNumber;

  ScheduleLoop(
      JobDriver driver,
      Schedule schedule,
      JobLog log,
      ScheduledExecutorService timer,
      Executor executor,
      InternalErrors errors) {
    this.errors = errors;
    this.retryLater = errors.persistent(() -> scheduleStep(RETRY_MILLIS));
    this.driver = driver;
    this.planner = new SchedulePlanner(driver.job(), schedule, driver.view());
    this.log = log;
    this.timer = timer;
    this.executor = executor;
  }

  String name() {
    return driver.job().name();
  }

  /** Reads the job's record again as soon as possible, because a run waits to be claimed. */
  void wake() {
    long number;
    synchronized (this) {
      woken = true;
      number = timerNumber;
    }
    if (number != 0) {
      schedule(number, 0); // Whichever timer fires first starts the step.
    }
  }

  void scheduleStep(long delayMillis) {
    long number;
    boolean atOnce;
    synchronized (this) {
      number = timerNumber = ++lastTimerNumber;
      atOnce = woken;
    }
    schedule(number, atOnce ? 0 : delayMillis);
  }

  private void schedule(long number, long delayMillis) {
    try {
      var _ = timer.schedule(() -> submitStep(number), delayMillis, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) { // the agent has been closed
      close();
    }
  }

  private synchronized boolean takeTimer(long number) {
    if (timerNumber != number) {
      return false;
    }
    timerNumber = 0;
    if (woken) {
      woken = false;
      driver.view().markOutdated(); // No step is running, so the view has no other user.
    }
    return true;
  }

  private void submitStep(long number) {
    if (!takeTimer(number) || stopped.isDone() || driver.isHandingOver()) {
      return;
    }
    try {
      executor.execute(this::runStep);
    } catch (RuntimeException | Error e) {
      retryLater.run();
      log.schedulingFailed(driver.job(), e);
    }
  }

  private void runStep() {
    if (driver.isHandingOver() || !setInStep(true)) {
      return;
    }
    long delayMillis = RETRY_MILLIS;
    try {
      delayMillis = step();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) { // thrown by the application's schedule or clock
      log.schedulingFailed(driver.job(), e);
    } catch (LinkageError e) {
      errors.record(e);
      throw e;
    } finally {
      if (setInStep(false)) {
        try {
          scheduleStep(Math.min(delayMillis, MAX_SLEEP_MILLIS));
        } catch (OutOfMemoryError e) {
          retryLater.run();
        }
      } else {
        stopped.complete(null);
      }
    }
  }

  /** Carries out the planner's next step, and returns the delay before the following one. */
  private long step() throws InterruptedException {
    JobStep step = planner.next(driver.job().clock().millis());
    if (step instanceof JobStep.Send send) {
      JobDriver.Attempt attempt = driver.send(send.request(), planner.zone());
      if (attempt != null && attempt.failure() != null) {
        log.failed(attempt.run(), attempt.failure());
      }
    }
    return step instanceof JobStep.Wait wait ? wait.millis() : 0;
  }

  /** Marks the start or the end of a step. Returns false if the job has been stopped. */
  private synchronized boolean setInStep(boolean value) {
    inStep = value && !stopping;
    return !stopping;
  }

  /** Runs an action once the job is no longer running on this member. */
  void whenStopped(Runnable action) {
    var _ = stopped.thenRun(action);
  }

  @Override
  public CompletableFuture<Void> stop() {
    boolean idle;
    synchronized (this) {
      stopping = true;
      idle = !inStep;
    }
    if (idle) {
      stopped.complete(null);
    }
    return stopped.copy();
  }
}
