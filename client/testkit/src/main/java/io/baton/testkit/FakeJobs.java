package io.baton.testkit;

import io.baton.agent.internal.job.JobDriver;
import io.baton.agent.internal.job.JobLog;
import io.baton.agent.internal.job.JobStep;
import io.baton.agent.internal.job.SchedulePlanner;
import io.baton.agent.internal.job.SingleRun;
import io.baton.agent.job.Job;
import io.baton.agent.job.JobRun;
import io.baton.agent.job.JobTask;
import io.baton.agent.job.Jobs;
import io.baton.agent.job.RunResult;
import io.baton.agent.job.Schedule;
import io.baton.agent.job.ScheduledJob;
import io.baton.agent.runtime.BackgroundLog;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/**
 * {@link Jobs} with a manual clock, for unit tests. It makes the same decisions as an agent, but
 * has no threads: scheduled jobs run on the thread that calls {@link #advanceTime}.
 *
 * <pre>{@code
 * FakeJobs jobs = new FakeJobs(Instant.parse("2030-01-01T00:00:00Z"));
 * new InvoiceService(jobs).start();
 * jobs.advanceTime(Duration.ofHours(3));
 * assertThat(jobs.attempts()).hasSize(4);
 * }</pre>
 *
 * <p>A {@code runOnce} call that has to wait moves the clock instead. This class is thread-safe,
 * and runs one task at a time.
 */
public final class FakeJobs implements Jobs {
  private final AtomicLong nowMillis;
  private final Clock clock;
  private final FakeJobStore store;
  private final JobLog log = new JobLog();
  private final List<Scheduled> scheduled = new ArrayList<>();
  private final List<Attempt> attempts = new ArrayList<>();

  /**
   * A finished call of a task.
   *
   * @param run what the task was given
   * @param failure what the task threw, or empty if it returned
   */
  public record Attempt(JobRun run, Optional<Throwable> failure) {}

  private record Scheduled(JobDriver driver, SchedulePlanner planner) {}

  /** Creates a fake whose clock is stopped at the given time. */
  public FakeJobs(Instant now) {
    this(now, new FakeLocks(FakeLocks.NAME));
  }

  FakeJobs(Instant now, FakeLocks locks) {
    AtomicLong millis = new AtomicLong(now.toEpochMilli());
    InstantSource source = () -> Instant.ofEpochMilli(millis.get());
    this.nowMillis = millis;
    this.clock = source.withZone(ZoneOffset.UTC);
    this.store = new FakeJobStore(clock, locks);
  }

  /** Returns the manual clock, which replaces the clock of every job. */
  public Clock clock() {
    return clock;
  }

  /** Returns the finished attempts of all jobs, oldest first. */
  public synchronized List<Attempt> attempts() {
    return List.copyOf(attempts);
  }

  /** Moves the clock forward, and runs every scheduled job at each of its due times on the way. */
  public synchronized void advanceTime(Duration time) {
    long endMillis = nowMillis.get() + requireForward(time);
    long waitMillis = runDueJobs();
    while (nowMillis.get() < endMillis) {
      nowMillis.addAndGet(Math.min(waitMillis, endMillis - nowMillis.get()));
      waitMillis = runDueJobs();
    }
    BackgroundLog.flush(); // the caller may now assert what the jobs have logged
  }

  /** Moves the clock forward as if all instances were down, and then runs what is to be made up. */
  public synchronized void simulateOutage(Duration time) {
    nowMillis.addAndGet(requireForward(time));
    advanceTime(Duration.ZERO);
  }

  private static long requireForward(Duration time) {
    if (time.isNegative()) {
      throw new IllegalArgumentException("the time must not be negative, but is " + time);
    }
    return time.toMillis();
  }

  /** Returns how long it is until some job has another step. */
  private long runDueJobs() {
    long waitMillis = Long.MAX_VALUE;
    for (Scheduled job : List.copyOf(scheduled)) {
      while (scheduled.contains(job) && !store.isHandingOver()) {
        if (step(job) instanceof JobStep.Wait wait) {
          waitMillis = Math.min(waitMillis, wait.millis());
          break;
        }
      }
    }
    return waitMillis;
  }

  private JobStep step(Scheduled job) {
    JobStep step = job.planner().next(nowMillis.get());
    try {
      if (step instanceof JobStep.Send send) {
        job.driver().send(send.request(), job.planner().zone());
      }
    } catch (InterruptedException e) {
      throw new AssertionError("the fake store does not block", e);
    }
    return step;
  }

  @Override
  public synchronized ScheduledJob schedule(Job job, Schedule schedule, JobTask task) {
    JobDriver driver = driver(job, task);
    Scheduled added = new Scheduled(driver, new SchedulePlanner(job, schedule, driver.view()));
    // The first steps only register the job, and may have to read its time zone before that.
    step(added);
    if (!driver.view().hasRecord()) {
      step(added);
    }
    scheduled.add(added);
    return () -> remove(added);
  }

  /** Ignores the executor. */
  @Override
  public ScheduledJob schedule(Job job, Schedule schedule, JobTask task, Executor executor) {
    return schedule(job, schedule, task);
  }

  private synchronized CompletableFuture<Void> remove(Scheduled job) {
    scheduled.remove(job);
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public synchronized RunResult runOnce(Job job, Instant dueTime, JobTask task)
      throws InterruptedException {
    return finish(new SingleRun(driver(job, task), null, dueTime));
  }

  @Override
  public synchronized RunResult runOnce(Job job, Schedule schedule, Instant dueTime, JobTask task)
      throws InterruptedException {
    return finish(new SingleRun(driver(job, task), schedule, dueTime));
  }

  private RunResult finish(SingleRun run) throws InterruptedException {
    try {
      return run.run(nowMillis::addAndGet);
    } finally {
      BackgroundLog.flush();
    }
  }

  private JobDriver driver(Job job, JobTask task) {
    return new JobDriver(store, log, job.clock(clock), new RecordedTask(task, attempts));
  }

  private record RecordedTask(JobTask task, List<Attempt> attempts) implements JobTask {
    @Override
    public void checkFitness() throws Exception {
      task.checkFitness();
    }

    @Override
    public void prepare(JobRun run) throws Exception {
      task.prepare(run);
    }

    @Override
    public void run(JobRun run) throws Exception {
      try {
        task.run(run);
        attempts.add(new Attempt(run, Optional.empty()));
      } catch (Exception | Error e) {
        attempts.add(new Attempt(run, Optional.of(e)));
        throw e;
      }
    }
  }

  /** Stops all jobs, as closing an agent does. */
  void close() {
    store.close();
  }

  void handOver() {
    store.handOver();
  }
}
