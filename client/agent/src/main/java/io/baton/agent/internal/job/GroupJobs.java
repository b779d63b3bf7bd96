package io.baton.agent.internal.job;

import io.baton.agent.internal.concurrent.InternalErrors;
import io.baton.agent.internal.concurrent.RuntimeThreads;
import io.baton.agent.internal.concurrent.TimerPool;
import io.baton.agent.job.Job;
import io.baton.agent.job.JobTask;
import io.baton.agent.job.Jobs;
import io.baton.agent.job.RunResult;
import io.baton.agent.job.Schedule;
import io.baton.agent.job.ScheduledJob;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;

/**
 * Implements {@link Jobs} for one group. It has its own threads, so that no job delays the renewal
 * of the session. They are started on demand.
 */
public final class GroupJobs implements Jobs {
  private static final int MAX_THREADS = 64;

  private final JobStore store;
  private final Set<ScheduleLoop> loops = ConcurrentHashMap.newKeySet();
  private final JobLog log = new JobLog();
  private final ExecutorService workers = RuntimeThreads.onDemand(MAX_THREADS, "baton-job");
  private final ScheduledExecutorService timer = new TimerPool(1, "baton-job-timer");
  private final InternalErrors errors;

  public GroupJobs(JobStore store, InternalErrors errors) {
    this.errors = errors;
    this.store = store;
  }

  @Override
  public ScheduledJob schedule(Job job, Schedule schedule, JobTask task) {
    return schedule(job, schedule, task, workers);
  }

  @Override
  public ScheduledJob schedule(Job job, Schedule schedule, JobTask task, Executor executor) {
    ScheduleLoop loop = new ScheduleLoop(driver(job, task), schedule, log, timer, executor, errors);
    loops.add(loop);
    loop.whenStopped(() -> loops.remove(loop));
    loop.scheduleStep(0);
    return loop;
  }

  /** Wakes the jobs that have a run waiting to be claimed. Does not block. */
  public void onRequested(List<String> names) {
    loops.stream().filter(loop -> names.contains(loop.name())).forEach(ScheduleLoop::wake);
  }

  @Override
  public RunResult runOnce(Job job, Instant dueTime, JobTask task) throws InterruptedException {
    return new SingleRun(driver(job, task), null, dueTime).run(Thread::sleep);
  }

  @Override
  public RunResult runOnce(Job job, Schedule schedule, Instant dueTime, JobTask task)
      throws InterruptedException {
    return new SingleRun(driver(job, task), schedule, dueTime).run(Thread::sleep);
  }

  private JobDriver driver(Job job, JobTask task) {
    return new JobDriver(store, log, job, task);
  }

  /** Lets the threads exit. Running tasks are not interrupted. */
  public void shutDown() {
    var _ = timer.shutdownNow();
    workers.shutdown();
  }
}
