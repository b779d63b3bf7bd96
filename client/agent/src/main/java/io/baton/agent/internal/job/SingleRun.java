package io.baton.agent.internal.job;

import io.baton.agent.AgentProblem;
import io.baton.agent.internal.base.FailureText;
import io.baton.agent.internal.protocol.job.JobOutcome;
import io.baton.agent.internal.protocol.job.JobStatus;
import io.baton.agent.job.JobsUnavailableException;
import io.baton.agent.job.RunResult;
import io.baton.agent.job.RunResult.Status;
import io.baton.agent.job.Schedule;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One call of {@link io.baton.agent.job.Jobs#runOnce}, which runs on the caller's thread. */
public final class SingleRun {
  /** The longest sleep, which bounds the time to notice that the agent is closing. */
  private static final long MAX_SLEEP_MILLIS = 500;

  private final JobDriver driver;
  private final SingleRunPlanner planner;

  /** Lets time pass, really or on a test clock. */
  @FunctionalInterface
  public interface Sleeper {
    void sleep(long millis) throws InterruptedException;
  }

  public SingleRun(JobDriver driver, @Nullable Schedule schedule, Instant dueTime) {
    this.driver = driver;
    this.planner = new SingleRunPlanner(driver.job(), schedule, dueTime, driver.view());
  }

  public RunResult run(Sleeper sleeper) throws InterruptedException {
    Throwable failure = null;
    boolean succeeded = false;
    while (true) {
      JobStep step = planner.next(driver.job().clock().millis());
      if (succeeded
          && (step instanceof JobStep.Done
              || step instanceof JobStep.GiveUp
              || driver.isClosed())) {
        return result(Status.SUCCEEDED, null);
      } else if (step instanceof JobStep.Done done) {
        boolean succeededElsewhere =
            done.status() == Status.ALREADY_RUN && lastRun().outcome() == JobOutcome.SUCCEEDED;
        return failure == null || succeededElsewhere
            ? result(done.status(), null)
            : result(Status.FAILED, failure);
      } else if (step instanceof JobStep.GiveUp || driver.isClosed()) {
        return giveUp(failure);
      } else if (step instanceof JobStep.Wait wait) {
        sleeper.sleep(Math.min(wait.millis(), MAX_SLEEP_MILLIS));
      } else if (step instanceof JobStep.Send send) {
        JobDriver.Attempt attempt = driver.send(send.request(), planner.zone());
        if (attempt != null) {
          failure = attempt.failure();
          succeeded = failure == null;
          if (failure != null && FailureText.omitsDetails(failure)) {
            driver.log().failed(attempt.run(), failure);
          }
          // A job whose every call has a due time to run would otherwise never serve a request.
          if (succeeded && (attempt.run().isRequested() || driver.view().requestedRun() == null)) {
            return result(Status.SUCCEEDED, null);
          } else if (failure instanceof InterruptedException interrupt) {
            throw interrupt;
          } else if (attempt.run().isRequested()) {
            return result(Status.FAILED, failure);
          }
        }
      }
    }
  }

  private RunResult giveUp(@Nullable Throwable failure) {
    if (failure != null) {
      return result(Status.FAILED, failure);
    }
    AgentProblem problem = driver.problem();
    throw new JobsUnavailableException(driver.job().name(), problem.code(), problem.toString());
  }

  private RunResult result(Status status, @Nullable Throwable failure) {
    return new RunResult(status, lastRun().member(), Optional.ofNullable(failure));
  }

  private JobStatus.LastRun lastRun() {
    JobStatus status = driver.view().status();
    return status == null ? JobStatus.LastRun.NONE : status.lastRun();
  }
}
