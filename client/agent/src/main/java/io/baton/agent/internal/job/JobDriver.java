package io.baton.agent.internal.job;

import io.baton.agent.AgentProblem;
import io.baton.agent.ProblemCode;
import io.baton.agent.internal.protocol.JobOutcome;
import io.baton.agent.internal.protocol.JobRequest;
import io.baton.agent.internal.protocol.JobResult;
import io.baton.agent.internal.protocol.JobStatus;
import io.baton.agent.internal.protocol.LockClaim;
import io.baton.agent.job.Job;
import io.baton.agent.job.JobRun;
import io.baton.agent.job.JobTask;
import io.baton.agent.lock.LockLostException;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Sends a planner's requests, runs the task when a claim is granted, and keeps the planner's {@link
 * JobView} up to date. Only one thread at a time may use a driver.
 */
public final class JobDriver {
  private static final int MAX_DETAIL_CHARS = 512;

  private static final AgentProblem NOT_GRANTED =
      new AgentProblem(ProblemCode.UNAVAILABLE, "the claim was not granted");

  private final JobStore store;
  private final JobLog log;
  private final Job job;
  private final JobTask task;
  private final JobView view = new JobView();
  private AgentProblem problem = NOT_GRANTED;

  /** A finished call of the task, and what the task threw, if anything. */
  public record Attempt(JobRun run, @Nullable Throwable failure) {}

  public JobDriver(JobStore store, JobLog log, Job job, JobTask task) {
    this.store = store;
    this.log = log;
    this.job = job;
    this.task = task;
  }

  public JobView view() {
    return view;
  }

  Job job() {
    return job;
  }

  boolean isClosed() {
    return store.isClosed();
  }

  /** Returns why the latest request failed or was rejected. */
  AgentProblem problem() {
    return isClosed() ? LockClaim.Refusal.CLOSED.problem() : problem;
  }

  /** Sends a request. Returns the attempt if the request led to one, and null otherwise. */
  public @Nullable Attempt send(JobRequest request) throws InterruptedException {
    long sentMillis = job.clock().millis();
    JobStore.Response response = store.send(job.name(), request);
    JobStatus status = response.status();
    problem = Objects.requireNonNullElse(response.problem(), NOT_GRANTED);
    if (status == null) {
      view.onFailure(request, job.clock().millis());
      if (!store.isClosed()) {
        log.requestFailed(job, problem.toString());
      }
      return null;
    }
    view.onResponse(request, status, sentMillis, job.clock().millis());
    log.responded(job, request, status, view.clockAheadMillis());
    JobStore.Claim claim = response.claim();
    if (claim == null) {
      return null;
    }
    Instant dueTime = Instant.ofEpochMilli(request.dueMillis());
    return run(new ClaimedRun(job.name(), dueTime, status.lastRun().attempts(), claim));
  }

  private @Nullable Attempt run(ClaimedRun run) {
    if (!run.isHeld()) {
      finish(run, JobResult.NOT_STARTED);
      return null;
    }
    // This result stands if the task's exception cannot even be described.
    JobResult result = new JobResult(JobOutcome.FAILED, "", true);
    try {
      task.run(run);
      result = JobResult.SUCCEEDED;
      return new Attempt(run, null);
    } catch (Throwable e) {
      result = resultOf(e);
      return new Attempt(run, e);
    } finally {
      boolean held = run.isHeld();
      finish(run, result);
      log.ended(run, held);
    }
  }

  private void finish(ClaimedRun run, JobResult result) {
    run.claim().finish(result);
    view.onRunEnded(result, job.clock().millis());
  }

  private static JobResult resultOf(Throwable failure) {
    boolean interrupted =
        failure instanceof InterruptedException || failure instanceof LockLostException;
    String detail = failure.toString();
    return new JobResult(
        interrupted ? JobOutcome.INTERRUPTED : JobOutcome.FAILED,
        detail.substring(0, Math.min(detail.length(), MAX_DETAIL_CHARS)),
        true);
  }

  private record ClaimedRun(String name, Instant dueTime, int attempt, JobStore.Claim claim)
      implements JobRun {
    @Override
    public String resource() {
      return claim.resource();
    }

    @Override
    public boolean isReleaseRequested() {
      return claim.isReleaseRequested();
    }

    @Override
    public long epoch() {
      return claim.epoch();
    }

    @Override
    public Duration remaining() {
      return claim.remaining();
    }

    @Override
    public String toString() {
      return "job " + name + " (due " + dueTime + ", attempt " + attempt + ")";
    }
  }
}
