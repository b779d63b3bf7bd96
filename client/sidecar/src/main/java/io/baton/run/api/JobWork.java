package io.baton.run.api;

import com.google.gson.JsonObject;
import io.baton.agent.GroupHandle;
import io.baton.agent.job.Job;
import io.baton.agent.job.JobRun;
import io.baton.agent.job.JobTask;
import io.baton.agent.job.Jobs;
import io.baton.agent.job.JobsUnavailableException;
import io.baton.agent.job.RunResult;
import io.baton.agent.job.Schedule;
import io.baton.agent.lock.LockLostException;
import io.baton.run.api.http.ApiError;
import io.baton.run.api.http.Refusal;
import io.baton.run.job.DueTimeWindow;
import io.baton.run.job.RunFailedException;
import io.baton.run.job.RunInterruptedException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Grants one run of a job, as the task of {@link Jobs#runOnce}. Used by one thread. */
final class JobWork {
  /** The time for the coordinators' response, which a request gets in addition to its wait. */
  private static final Duration CLAIM_TIME = Duration.ofSeconds(2);

  /** What all runs share. */
  record Context(GroupHandle group, GrantKeeper keeper, ScheduledExecutorService timers) {}

  private final Context context;
  private final GrantRequest request;
  private final Instant start = Instant.now();
  private boolean offered;

  JobWork(Context context, GrantRequest request) {
    this.context = context;
    this.request = request;
  }

  /** Runs the job for the current period, as {@code baton once --every} does. */
  void runEvery(Job job, Schedule schedule) throws InterruptedException, Refusal {
    DueTimeWindow window = DueTimeWindow.around(start, schedule);
    RunResult result = claim(job, Optional.of(schedule), window.latest());
    // A timer whose clock is slightly ahead means the next period.
    if (window.isEarly() && !offered && mayWaitFor(window.next())) {
      result = claim(job, Optional.of(schedule), window.next());
    }
    refuseUnlessOffered(result);
  }

  void runAt(Job job, Instant dueTime) throws InterruptedException, Refusal {
    if (!mayWaitFor(dueTime.minus(CLAIM_TIME.dividedBy(2)))) {
      throw ApiError.NOT_DUE.because("the due time " + dueTime + " is later than wait allows");
    }
    refuseUnlessOffered(claim(job, Optional.empty(), dueTime));
  }

  private boolean mayWaitFor(Instant time) {
    return request.maxWait().map(wait -> !start.plus(wait).isBefore(time)).orElse(true);
  }

  private RunResult claim(Job job, Optional<Schedule> schedule, Instant dueTime)
      throws InterruptedException, Refusal {
    Jobs jobs = context.group().jobs();
    Optional<Future<?>> timeout = request.maxWait().map(this::cancelAfter);
    try {
      return schedule.isPresent()
          ? jobs.runOnce(job, schedule.get(), dueTime, new Task())
          : jobs.runOnce(job, dueTime, new Task());
    } catch (JobsUnavailableException e) {
      throw ApiError.UNAVAILABLE.because(String.valueOf(e.getMessage()));
    } finally {
      timeout.ifPresent(each -> each.cancel(false));
    }
  }

  private Future<?> cancelAfter(Duration wait) {
    Refusal timedOut =
        ApiError.UNAVAILABLE.because(
            "the run could not be claimed within wait: an earlier run has not ended, or no"
                + " coordinator responds");
    Duration left = Duration.between(Instant.now(), start.plus(wait).plus(CLAIM_TIME));
    return context
        .timers()
        .schedule(() -> request.cancel(timedOut), left.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void refuseUnlessOffered(RunResult result) throws Refusal {
    if (offered) {
      return;
    }
    throw switch (result.status()) {
      case SUCCEEDED, FAILED -> request.interruption();
      case ALREADY_RUN -> alreadyRun("has run or is running on " + result.runner());
      case SUPERSEDED -> alreadyRun("was superseded by a later one");
      case MISSED -> alreadyRun("was missed, because it is too late to start");
      case SUSPENDED -> alreadyRun("has passed without a run, because the job is suspended");
    };
  }

  private static Refusal alreadyRun(String what) {
    return ApiError.ALREADY_RUN.because("the due time " + what);
  }

  private final class Task implements JobTask {
    /** A connection carries one grant, so a run that an operator requests meanwhile must wait. */
    @Override
    public void checkFitness() throws InterruptedException {
      if (offered) {
        throw new InterruptedException();
      }
    }

    /** A failure here hands the due time to another member. */
    @Override
    public void prepare(JobRun run) throws InterruptedException {
      context.keeper().admit(request, run);
    }

    @Override
    public void run(JobRun run) throws InterruptedException {
      offered = true;
      JsonObject details = new JsonObject();
      details.addProperty("due", run.dueTime().toEpochMilli());
      details.addProperty("attempt", run.attempt());
      if (run.isRequested()) {
        details.addProperty("requested", true);
      }
      Ending ending = context.keeper().hold(request, run, details);
      if (!(ending instanceof Ending.Released released)) {
        throw new RunInterruptedException(
            ending instanceof Ending.Abandoned abandoned
                ? abandoned.reason()
                : "the request was withdrawn");
      }
      if (!run.isValid()) {
        request.confirmWith(() -> released.call().refuse(GrantKeeper.ended()));
        throw new LockLostException(run.name(), run.epoch());
      }
      if (!released.succeeded()) {
        throw new RunFailedException(
            released.report().forCluster("the program reported no success"));
      }
    }
  }
}
