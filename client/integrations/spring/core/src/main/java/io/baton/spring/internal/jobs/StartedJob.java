package io.baton.spring.internal.jobs;

import io.baton.agent.job.JobTask;
import io.baton.agent.job.Jobs;
import io.baton.agent.job.ScheduledJob;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.TaskScheduler;

/** A job from its start on this instance, through its initial delay, to its stop. Thread-safe. */
final class StartedJob implements ScheduledJob {
  private final Supplier<ScheduledJob> schedule;
  private @Nullable Future<?> initialDelay;
  private @Nullable ScheduledJob scheduled;
  private boolean stopped;

  private StartedJob(Supplier<ScheduledJob> schedule) {
    this.schedule = schedule;
  }

  /** Starts a job that uses the scheduler's threads, clock and, if it is new, time zone. */
  static ScheduledJob start(
      Jobs jobs, JobDefinition definition, JobTask task, TaskScheduler scheduler) {
    Clock clock = scheduler.getClock();
    Executor executor =
        step -> {
          var _ = scheduler.schedule(step, clock.instant());
        };
    StartedJob job =
        new StartedJob(() ->
            jobs.schedule(
                definition.job().clock(clock),
                definition.schedule().withJobZone(clock.getZone()),
                task,
                executor));
    job.beginAfter(definition.initialDelay(), scheduler);
    return job;
  }

  private synchronized void beginAfter(Duration delay, TaskScheduler scheduler) {
    if (delay.isZero()) {
      begin();
    }
    // Even without a delay, this starts the scheduler's thread, which keeps the JVM alive.
    initialDelay = scheduler.schedule(this::begin, scheduler.getClock().instant().plus(delay));
  }

  private synchronized void begin() {
    if (!stopped && scheduled == null) {
      scheduled = schedule.get();
    }
  }

  @Override
  public synchronized CompletableFuture<Void> stop() {
    stopped = true;
    if (initialDelay != null) {
      initialDelay.cancel(false);
    }
    return scheduled == null ? CompletableFuture.completedFuture(null) : scheduled.stop();
  }
}
