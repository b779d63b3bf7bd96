package io.baton.spring.internal.jobs;

import io.baton.agent.Agent;
import io.baton.agent.job.JobTask;
import io.baton.agent.job.Jobs;
import io.baton.agent.job.ScheduledJob;
import io.baton.agent.runtime.BackgroundLog;
import io.baton.spring.internal.ConfigurationException;
import io.baton.spring.internal.ConfiguredGroups;
import io.baton.spring.internal.GuardedWork;
import io.baton.spring.internal.TransactionFencing;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.SmartLifecycle;

/**
 * Keeps the application's jobs scheduled while its context is refreshed and running. Thread-safe.
 */
final class JobsLifecycle implements SmartLifecycle, GuardedWork, DisposableBean {
  private static final Logger LOG = LoggerFactory.getLogger(JobsLifecycle.class);

  private record BeanJob(JobDefinition definition, Object bean, JobTask call) {
    String name() {
      return definition.job().name();
    }
  }

  private final BeanFactory beans;
  private final Map<String, BeanJob> jobs = new LinkedHashMap<>();
  private final Map<String, ScheduledJob> started = new HashMap<>();
  private @Nullable JobSchedulers schedulers;
  private boolean running;

  /**
   * Creates the bean. It looks its collaborators up late, since they may depend on a job's bean.
   */
  JobsLifecycle(BeanFactory beans) {
    this.beans = beans;
  }

  synchronized void add(JobDefinition definition, Object bean, JobTask call) {
    BeanJob job = new BeanJob(definition, bean, call);
    BeanJob other = jobs.putIfAbsent(job.name(), job);
    if (other != null) {
      throw new ConfigurationException(
          definition.method().toString(),
          "the job name \"" + job.name() + "\" is already used by " + other.definition().method(),
          "Give each @RunOnce method its own name, and create only one bean of its class.");
    }
    startPending();
  }

  @SuppressWarnings("ReferenceEquality")
  synchronized void removeJobsOf(Object bean) {
    for (BeanJob job : List.copyOf(jobs.values())) {
      if (job.bean() == bean) {
        jobs.remove(job.name());
        Optional.ofNullable(started.remove(job.name())).ifPresent(ScheduledJob::close);
      }
    }
  }

  /** Starts the jobs at the moment when Spring starts its own scheduled tasks. */
  synchronized void onRefreshed(JobSchedulers available) {
    schedulers = available;
    startPending();
  }

  /** Stops the jobs without waiting, because the handover has already waited for their runs. */
  void onClosed() {
    stop();
  }

  @Override
  public synchronized void start() {
    running = true;
    startPending();
  }

  private void startPending() {
    JobSchedulers available = schedulers;
    if (!running || available == null) {
      return;
    }
    for (BeanJob job : List.copyOf(jobs.values())) {
      if (!started.containsKey(job.name())) {
        JobDefinition definition = job.definition();
        String group = beans.getBean(ConfiguredGroups.class).defaultGroup().group();
        JobTask task =
            new MethodTask(definition, job.call(), group, beans.getBean(TransactionFencing.class));
        Jobs groupJobs = beans.getBean(Agent.class).group(group).jobs();
        started.put(
            job.name(), StartedJob.start(groupJobs, definition, task, available.of(definition)));
        BackgroundLog.submit(() ->
            LOG.info("Scheduled job {} in group {}: {}", job.name(), group, definition.schedule()));
      }
    }
  }

  @Override
  public void stop() {
    stop(() -> {});
  }

  @Override
  public synchronized void stop(Runnable whenIdle) {
    running = false;
    CompletableFuture<?>[] runs =
        started.values().stream().map(ScheduledJob::stop).toArray(CompletableFuture<?>[]::new);
    started.clear();
    var _ = CompletableFuture.allOf(runs).thenRun(whenIdle);
  }

  @Override
  public synchronized boolean hasGuardedWork() {
    return !jobs.isEmpty();
  }

  @Override
  public synchronized boolean isRunning() {
    return running;
  }

  @Override
  public synchronized void destroy() {
    stop();
    if (schedulers != null) {
      schedulers.destroy();
    }
  }
}
