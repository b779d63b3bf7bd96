package io.baton.agent.internal.job;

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
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();
  private boolean stopping;
  private boolean inStep;

  ScheduleLoop(
      JobDriver driver,
      Schedule schedule,
      JobLog log,
      ScheduledExecutorService timer,
      Executor executor) {
    this.driver = driver;
    this.planner = new SchedulePlanner(driver.job(), schedule, driver.view());
    this.log = log;
    this.timer = timer;
    this.executor = executor;
  }

  void scheduleStep(long delayMillis) {
    try {
      var unused = timer.schedule(this::submitStep, delayMillis, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) { // the agent has been closed
      close();
    }
  }

  private void submitStep() {
    if (stopped.isDone() || driver.isClosed()) {
      return;
    }
    try {
      executor.execute(this::runStep);
    } catch (RuntimeException | Error e) {
      scheduleStep(RETRY_MILLIS);
      log.schedulingFailed(driver.job(), e);
    }
  }

  private void runStep() {
    if (!setInStep(true)) {
      return;
    }
    long delayMillis = RETRY_MILLIS;
    try {
      delayMillis = step();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) { // thrown by the application's schedule or clock
      log.schedulingFailed(driver.job(), e);
    } finally {
      if (setInStep(false)) {
        scheduleStep(Math.min(delayMillis, MAX_SLEEP_MILLIS));
      } else {
        stopped.complete(null);
      }
    }
  }

  /** Carries out the planner's next step, and returns the delay before the following one. */
  private long step() throws InterruptedException {
    JobStep step = planner.next(driver.job().clock().millis());
    if (step instanceof JobStep.Send send) {
      JobDriver.Attempt attempt = driver.send(send.request());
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
