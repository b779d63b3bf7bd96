package io.baton.run.cron;

import io.baton.agent.Agent;
import io.baton.agent.job.Job;
import io.baton.agent.job.JobRun;
import io.baton.agent.job.JobTask;
import io.baton.agent.job.Jobs;
import io.baton.agent.job.Schedule;
import io.baton.agent.job.ScheduledJob;
import io.baton.run.job.CommandMember;
import io.baton.run.job.CommandRunners;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Schedules each line of a crontab as a job, and replaces the crontab. Not thread-safe. */
public final class CrontabScheduler implements AutoCloseable {
  private static final Duration MAX_LATENESS = Duration.ofHours(1);

  /** Tells the coordinators to expect no further run, which they would report as missed. */
  private static final Schedule REMOVED =
      Schedule.of("removed from the crontab", _ -> Optional.empty());

  private static final long REMOVAL_SECONDS = 60;

  private final Jobs jobs;
  private final BiFunction<String, Crontab, Agent> join;
  private final LineTask.Shared shared;
  private final List<ScheduledJob> scheduled = new ArrayList<>();
  private final List<CompletableFuture<Void>> stopping = new ArrayList<>();
  private Set<String> names = Set.of();
  private @Nullable VersionArbiter arbiter;

  /**
   * Creates a scheduler without a crontab.
   *
   * @param join starts another agent in the member's group for a crontab. Its member id ends with
   *     the string
   * @param variables added to each command's environment
   */
  public CrontabScheduler(
      CommandMember member,
      BiFunction<String, Crontab, Agent> join,
      Map<String, String> variables,
      OutputDelivery delivery,
      Consumer<String> log) {
    this.jobs = member.agent().group().jobs();
    this.join = join;
    this.shared =
        new LineTask.Shared(member.runners(), new Semaphore(1, true), delivery, variables, log);
  }

  /**
   * Replaces the crontab. Runs that have begun continue.
   *
   * @param schedules returns a line's due times. If it throws, nothing changes
   * @param since the time from which a new line is due
   */
  public void schedule(Crontab crontab, Function<CrontabLine, Schedule> schedules, Instant since) {
    Map<String, Schedule> distinct = new HashMap<>();
    for (CrontabLine line : crontab.lines()) {
      Schedule schedule = schedules.apply(line);
      distinct.put(schedule.description(), schedule);
    }
    VersionArbiter next =
        new VersionArbiter(
            crontab,
            suffix -> join.apply(suffix, crontab),
            new EmptyTask(shared.runners()),
            distinct.values(),
            MAX_LATENESS,
            shared.log());
    stopClaiming();
    arbiter = next;

    Set<String> current = new HashSet<>();
    for (CrontabLine line : crontab.lines()) {
      LineTask task = new LineTask(line, next, shared);
      Job job = Job.named(line.job()).maxLateness(MAX_LATENESS).dueSince(since);
      scheduled.add(jobs.schedule(job, schedules.apply(line), task, task));
      current.add(line.job());
    }
    names.stream().filter(name -> !current.contains(name)).forEach(this::recordRemoval);
    names = current;
  }

  /** A machine that cannot start a guard must not win lines that only the winner may run. */
  private record EmptyTask(CommandRunners runners) implements JobTask {
    @Override
    public void checkFitness() throws IOException, InterruptedException {
      runners.take().close();
    }

    @Override
    public void run(JobRun run) {}
  }

  /** Soon stops again, so that it does not contend with a machine that still has the line. */
  private void recordRemoval(String name) {
    ScheduledJob removal =
        jobs.schedule(
            Job.named(name),
            REMOVED,
            _ -> {
              throw new IllegalStateException("the line was removed from the crontab");
            });
    scheduled.add(removal);
    CompletableFuture.delayedExecutor(REMOVAL_SECONDS, TimeUnit.SECONDS).execute(removal::close);
  }

  private void stopClaiming() {
    stopping.removeIf(CompletableFuture::isDone);
    scheduled.forEach(job -> stopping.add(job.stop()));
    scheduled.clear();
    if (arbiter != null) {
      arbiter.close();
    }
  }

  /** Stops claiming runs, and waits for those that have begun. */
  @Override
  public void close() {
    stopClaiming();
    stopping.forEach(CompletableFuture::join);
  }
}
