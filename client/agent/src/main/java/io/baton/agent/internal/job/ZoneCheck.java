package io.baton.agent.internal.job;

import io.baton.agent.AgentProblem;
import io.baton.agent.internal.protocol.job.JobRequest;
import io.baton.agent.internal.protocol.job.JobStatus;
import io.baton.agent.job.Job;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.LocksUnavailableException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a request from replacing the time zone of the job's record with a member's default zone.
 *
 * <p>Members that start together all find a record without a zone. The job's lock makes reading the
 * record and storing the zone one step, so that one of them decides, and the others follow.
 */
record ZoneCheck(JobStore store, Job job, JobZone zone) {
  /** Whether a request may be sent. */
  sealed interface Result {
    Result AGREED = new Agreed();

    /** The request has the job's zone, or does not depend on it. */
    record Agreed() implements Result {}

    /** The schedule has moved to the job's zone, so the request must be planned again. */
    record Moved() implements Result {}

    /** The record has no zone, and another holder has the job's lock. */
    record Contended() implements Result {}

    /** The record could not be read or changed. */
    record Failed(@Nullable AgentProblem problem) implements Result {}
  }

  Result before(JobRequest request) throws InterruptedException {
    JobRequest.Registration planned = request.registration();
    if (planned == null || !zone.schedule().followsJobZone()) {
      return Result.AGREED;
    }
    JobStore.Response read = store.send(job, JobRequest.READ);
    JobStatus status = read.status();
    if (status == null) {
      return new Result.Failed(read.problem());
    }
    Optional<Result> known = compare(status, planned);
    if (known.isPresent()) {
      return known.get();
    }
    try (HeldLock lock = store.tryLock(job).orElse(null)) {
      return lock == null ? new Result.Contended() : storeZone(request, planned, lock);
    } catch (LocksUnavailableException e) {
      return new Result.Failed(new AgentProblem(e.code(), String.valueOf(e.getMessage())));
    }
  }

  /** Returns empty if the record has no zone for the schedule. */
  private Optional<Result> compare(JobStatus status, JobRequest.Registration planned) {
    String recorded = status.expected().schedule();
    if (recorded.equals(planned.description())) {
      return Optional.of(Result.AGREED);
    }
    if (!zone.adopt(recorded)) {
      return Optional.empty();
    }
    boolean same = zone.schedule().description().equals(planned.description());
    return Optional.of(same ? Result.AGREED : new Result.Moved());
  }

  private Result storeZone(JobRequest request, JobRequest.Registration planned, HeldLock lock)
      throws InterruptedException {
    JobStore.Response read = store.send(job, JobRequest.READ);
    JobStatus status = read.status();
    if (status == null) {
      return new Result.Failed(read.problem());
    }
    Optional<Result> known = compare(status, planned);
    if (known.isPresent()) {
      return known.get();
    }
    DueTimes dueTimes = new DueTimes(zone.schedule());
    long nextMillis =
        request.action() == JobRequest.Action.REGISTER
            ? planned.nextDueMillis()
            : request.dueMillis();
    if (nextMillis != DueTimes.NONE && nextMillis <= status.handledMillis()) {
      nextMillis = dueTimes.after(status.handledMillis());
    }
    JobRequest register =
        new JobRequest(
            JobRequest.Action.REGISTER, DueTimes.NONE, 0, dueTimes.registration(job, nextMillis));
    JobStore.Response stored = store.sendUnder(lock, job, register);
    return stored.status() == null || stored.problem() != null
        ? new Result.Failed(stored.problem())
        : Result.AGREED;
  }
}
