package io.baton.agent.internal.job;

import io.baton.agent.AgentProblem;
import io.baton.agent.ProblemCode;
import io.baton.agent.internal.base.FailureText;
import io.baton.agent.internal.protocol.job.JobOutcome;
import io.baton.agent.internal.protocol.job.JobRequest;
import io.baton.agent.internal.protocol.job.JobResult;
import io.baton.agent.internal.protocol.job.JobStatus;
import io.baton.agent.internal.protocol.lock.LockClaim;
import io.baton.agent.job.Job;
import io.baton.agent.job.JobRun;
import io.baton.agent.job.JobTask;
import io.baton.agent.lock.LockLostException;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Sends a planner's requests, runs the task when a claim is granted, and keeps the planner's {@link
 * JobView} up to date. Only one thread at a time may use a driver.
 */
public final class JobDriver {
  private static final long MAX_FILTER_MILLIS = 1_000;

  private static final int MAX_DETAIL_CHARS = 512;

  private static final AgentProblem NOT_GRANTED =
      new AgentProblem(ProblemCode.UNAVAILABLE, "the claim was not granted");

  private static final AgentProblem LOCK_TAKEN =
      new AgentProblem(
          ProblemCode.UNAVAILABLE, "the job's lock is taken, so its time zone cannot be stored");

  /** The result if the task's exception cannot even be described. */
  private static final JobResult FAILED = new JobResult(JobOutcome.FAILED, "", true);

  private final JobStore store;
  private final JobLog log;
  private final Job job;
  private final JobTask task;
  private final Admission admission;
  private final JobView view = new JobView();
  private AgentProblem problem = NOT_GRANTED;
  private Stage stage = Stage.CLAIMED;

  /** How far the current attempt has got. */
  private enum Stage {
    CLAIMED,
    PREPARING,
    WORKING
  }

  /** A finished call of the task, and what the task threw, if anything. */
  public record Attempt(JobRun run, @Nullable Throwable failure) {}

  public JobDriver(JobStore store, JobLog log, Job job, JobTask task) {
    this.store = store;
    this.log = log;
    this.job = job;
    this.task = task;
    this.admission = new Admission(job, task, log);
  }

  public JobView view() {
    return view;
  }

  Job job() {
    return job;
  }

  JobLog log() {
    return log;
  }

  boolean isHandingOver() {
    return store.isHandingOver();
  }

  boolean isClosed() {
    return store.isClosed();
  }

  /** Returns why the latest request failed or was rejected. */
  AgentProblem problem() {
    return isClosed() ? LockClaim.Refusal.CLOSED.problem() : problem;
  }

  /**
   * Sends a request, unless it was planned in another time zone than the job's. Returns the attempt
   * if the request led to one, and null otherwise.
   *
   * @param zone the zone of the planner's schedule, or null if it has no schedule
   */
  public @Nullable Attempt send(JobRequest request, @Nullable JobZone zone)
      throws InterruptedException {
    if (isFilteredOut(request)) {
      view.onFailure(request, job.clock().millis());
      return null;
    }
    JobRequest assessed = admission.assess(request);
    ZoneCheck.Result check =
        zone == null ? ZoneCheck.Result.AGREED : new ZoneCheck(store, job, zone).before(request);
    if (check instanceof ZoneCheck.Result.Moved) {
      view.markOutdated();
      return null;
    }
    if (check instanceof ZoneCheck.Result.Contended) {
      view.onFailure(request, job.clock().millis());
      problem = LOCK_TAKEN;
      return null;
    }
    long sentMillis = job.clock().millis();
    JobStore.Response response =
        check instanceof ZoneCheck.Result.Failed failed
            ? new JobStore.Response(null, null, failed.problem())
            : store.send(job, assessed);
    ClaimedRun run;
    try {
      run = onResponse(request, response, sentMillis);
    } catch (RuntimeException | Error e) {
      JobStore.Claim claim = response.claim();
      if (claim != null) {
        claim.finish(JobResult.NOT_STARTED);
      }
      throw e;
    }
    return run == null ? null : run(run);
  }

  /** A filter may block during an outage, after which the claim must be planned anew. */
  private boolean isFilteredOut(JobRequest request) throws InterruptedException {
    if (!(task instanceof DueTimeFilter filter)
        || request.action() != JobRequest.Action.CLAIM
        || request.requested()) {
      return false;
    }
    long startMillis = job.clock().millis();
    return !filter.mayClaim(Instant.ofEpochMilli(request.dueMillis()))
        || job.clock().millis() - startMillis > MAX_FILTER_MILLIS;
  }

  private @Nullable ClaimedRun onResponse(
      JobRequest request, JobStore.Response response, long sentMillis) {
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
    return request.requested()
        ? new ClaimedRun(job.name(), request, status.unfinishedMillis(), 1, claim)
        : new ClaimedRun(job.name(), request, 0, status.lastRun().attempts(), claim);
  }

  private @Nullable Attempt run(ClaimedRun run) {
    stage = Stage.CLAIMED;
    JobResult result = FAILED;
    try {
      result = run.claim().supervise(() -> work(run), job.haltWhenStuck());
      return new Attempt(run, null);
    } catch (Throwable e) {
      result = resultOf(run, e);
      if (!result.started() && stage != Stage.CLAIMED) {
        log.handedBack(run, e);
      }
      if (!result.started() && e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      return result.started() ? new Attempt(run, e) : null;
    } finally {
      boolean held;
      try {
        held = run.isValid();
      } finally {
        run.claim().finish(result);
      }
      view.onRunEnded(run.request(), result, job.clock().millis());
      if (result.started()) {
        log.ended(run, held);
      }
    }
  }

  private JobResult work(ClaimedRun run) throws Exception {
    stage = Stage.PREPARING;
    task.prepare(run);
    admission.onPrepared();
    run.assertValid();
    stage = Stage.WORKING;
    task.run(run);
    if (run.hasTimedOut()) {
      throw new LockLostException(run.name(), run.epoch()); // The task may have stopped halfway.
    }
    return JobResult.SUCCEEDED;
  }

  private JobResult resultOf(ClaimedRun run, Throwable failure) {
    if (stage == Stage.CLAIMED) {
      return JobResult.NOT_STARTED;
    }
    String text = FailureText.of(failure);
    String detail = text.substring(0, Math.min(text.length(), MAX_DETAIL_CHARS));
    if (stage == Stage.PREPARING && admission.onPreparationFailed(run.request().dueMillis())) {
      return new JobResult(JobOutcome.INTERRUPTED, detail, false);
    }
    if (run.claim().hasTimedOut()) {
      return JobResult.TIMED_OUT;
    }
    boolean interrupted =
        failure instanceof InterruptedException || failure instanceof LockLostException;
    return new JobResult(interrupted ? JobOutcome.INTERRUPTED : JobOutcome.FAILED, detail, true);
  }
}
