package io.baton.coordinator.state.decision;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.JobEvent;
import io.baton.coordinator.state.LockEvent;
import io.baton.coordinator.state.command.ClaimRef;
import io.baton.coordinator.state.command.JobCommand;
import io.baton.coordinator.state.command.LockCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Outcome.Code;
import io.baton.coordinator.state.model.JobAttempt;
import io.baton.coordinator.state.model.JobState;
import io.baton.coordinator.state.model.LockClaimState;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides {@link JobCommand}s. Reads the state but does not change it.
 *
 * <p>A run is a claim on the lock that has the job's name. The lock keeps runs from overlapping,
 * and the run record keeps a due time from being run again.
 */
public final class JobDecisions implements JobCommand.Handler<Decision> {
  /** The rejection of a job command below feature level 3. */
  public static final Outcome.Rejected NOT_ENABLED =
      new Outcome.Rejected(
          Code.PRECONDITION, "", "jobs require feature level 3; run baton cluster raise-level");

  private final ClusterState state;
  private final LockDecisions locks;
  private final LongSupplier roundMillis;

  /** Creates a decider that reads the time of the current round from {@code roundMillis}. */
  public JobDecisions(ClusterState state, LongSupplier roundMillis) {
    this.state = state;
    this.locks = new LockDecisions(state);
    this.roundMillis = roundMillis;
  }

  @Override
  public Decision request(JobCommand.RequestJob command) {
    Outcome.Rejected invalid = isEnabled() ? JobValidation.validate(command) : NOT_ENABLED;
    if (invalid != null) {
      return new Decision.Reject(invalid);
    }
    LockCommand.Acquire lock = command.lock();
    Member member = state.member(lock.session(), lock.group(), lock.joinRevision());
    if (member == null) {
      return AgentDecisions.noMembership(lock.group());
    }
    if (command.action() == JobCommand.Action.READ
        || state.claim(new ClaimRef(lock.session(), lock.group(), lock.number())) != null) {
      return Decision.noChange();
    }
    JobState job = state.jobs().get(lock.group(), lock.name());
    return job == null ? create(command, member) : change(job, command, member);
  }

  private Decision create(JobCommand.RequestJob command, Member member) {
    if (state.jobs().count(member.group()).all() >= StateLimits.MAX_JOBS_PER_GROUP) {
      return limitExceeded("a group", StateLimits.MAX_JOBS_PER_GROUP);
    }
    if (state.jobs().size() >= StateLimits.MAX_JOBS) {
      return limitExceeded("a cluster", StateLimits.MAX_JOBS);
    }
    String account = state.requireSession(member.session()).account();
    return change(JobState.empty(member.group(), command.lock().name(), account), command, member);
  }

  private Decision change(JobState job, JobCommand.RequestJob command, Member member) {
    long now = roundMillis.getAsLong();
    if (command.action() == JobCommand.Action.REGISTER) {
      JobState next = job.registered(command.schedule(), now);
      return next.equals(job) ? Decision.noChange() : store(next, superseded(job, next, 0, now));
    }
    long aheadMillis = command.dueMillis() - now;
    if (aheadMillis > StateLimits.MAX_DUE_AHEAD_MILLIS) {
      return conflict(
          "the due time is "
              + aheadMillis
              + " ms ahead of the leader's clock, and the limit is "
              + StateLimits.MAX_DUE_AHEAD_MILLIS
              + " ms; check the clocks of this member and of the coordinators");
    }
    return command.action() == JobCommand.Action.SKIP
        ? skip(job, command, now)
        : claim(job, command, member, now);
  }

  private static Decision skip(JobState job, JobCommand.RequestJob command, long now) {
    long due = command.dueMillis();
    if (due <= job.last().dueMillis()) {
      return Decision.noChange();
    }
    JobState next = job.skipped(due).registered(command.schedule(), now);
    List<Event> events = new ArrayList<>(superseded(job, next, due, now));
    if (due > job.missedDueMillis()) {
      events.add(new JobEvent.Missed(job.group(), job.name(), due, "too late to start"));
    }
    return store(next, events);
  }

  private Decision claim(JobState job, JobCommand.RequestJob command, Member member, long now) {
    Decision conflict = checkDueTime(job, command);
    if (conflict != null) {
      return conflict;
    }
    Decision acquired = locks.acquire(command.lock());
    if (!(acquired instanceof Decision.Accept lock)) {
      return acquired;
    }
    long due = command.dueMillis();
    JobAttempt attempt = job.last().next(due, member.id(), state.locks().nextEpoch(now), now);
    JobState next = job.started(attempt).registered(command.schedule(), now);
    return storeWith(lock, next, superseded(job, next, due, now));
  }

  private static @Nullable Decision checkDueTime(JobState job, JobCommand.RequestJob command) {
    JobAttempt last = job.last();
    long due = command.dueMillis();
    if (last.isRunning()) {
      return conflict("the job is running on member " + last.member());
    }
    if (due < last.dueMillis()) {
      return conflict("a later due time has been claimed");
    }
    if (due > last.dueMillis()) {
      boolean delayed = job.schedule().hasFixedDelay() && !job.isRescheduledBy(command.schedule());
      return delayed && due < job.schedule().nextDueMillis()
          ? conflict("the due time is before the end of the job's fixed delay")
          : null;
    }
    if (last.status() == JobAttempt.Status.SUCCEEDED) {
      return conflict("the due time has already succeeded");
    }
    return last.attempts() >= Math.max(1, command.maxAttempts())
        ? conflict("the due time has used up its attempts")
        : null;
  }

  /**
   * Reports the expected due time as missed if it has arrived, and a change passes over it.
   *
   * @param due the due time that the change claims or skips, or 0 if there is none
   */
  private static List<Event> superseded(JobState before, JobState after, long due, long now) {
    long expected = before.schedule().nextDueMillis();
    if (!before.awaitsRun() || expected > now || expected == due) {
      return List.of();
    }
    long next = after.schedule().nextDueMillis();
    boolean dropped = before.isRescheduledBy(after.schedule()) && (next == 0 || next > expected);
    return expected < due || dropped
        ? List.of(new JobEvent.Missed(before.group(), before.name(), expected, "superseded"))
        : List.of();
  }

  @Override
  public Decision finish(JobCommand.FinishJob command) {
    JobAttempt.Result result = command.result();
    Outcome.Rejected invalid = JobValidation.validate(result);
    if (invalid != null) {
      return new Decision.Reject(invalid);
    }
    LockCommand.Release release = command.lock();
    LockClaimState claim =
        state.claim(new ClaimRef(release.session(), release.group(), release.number()));
    JobState job = claim == null ? null : state.jobs().runningUnder(claim);
    Decision released = locks.release(release);
    if (job == null || !(released instanceof Decision.Accept lock)) {
      return released;
    }
    return result.status() == JobAttempt.Status.SUCCEEDED
        ? storeWith(lock, job.ended(result, roundMillis.getAsLong()), List.of())
        : Decision.accept(
            Outcome.Done.DONE, lock.locks(), List.of(new JobEvent.Unsuccessful(job, result)));
  }

  @Override
  public Decision miss(JobCommand.MissJob command) {
    JobState job = state.jobs().get(command.group(), command.name());
    if (job == null
        || !job.awaitsRun()
        || job.schedule().nextDueMillis() != command.dueMillis()
        || roundMillis.getAsLong() <= job.deadlineMillis()) {
      return Decision.obsolete("the due time is no longer expected, or is not late yet");
    }
    return Decision.accept(
        new JobEvent.Missed(job.group(), job.name(), command.dueMillis(), "not claimed in time"));
  }

  @Override
  public Decision delete(JobCommand.DeleteJob command) {
    if (!isEnabled()) {
      return new Decision.Reject(NOT_ENABLED);
    }
    if (state.group(command.group()) == null) {
      return GroupDecisions.noGroup("group", command.group());
    }
    JobState job = state.jobs().get(command.group(), command.name());
    if (job == null) {
      return Decision.reject(
          Code.NOT_FOUND,
          "name",
          "there is no job " + command.name() + " in group " + command.group());
    }
    return job.last().isRunning()
        ? Decision.reject(
            Code.PRECONDITION,
            "name",
            "job "
                + job.name()
                + " is running on member "
                + job.last().member()
                + "; wait for the run to end, or release its lock")
        : Decision.accept(new JobEvent.Deleted(job));
  }

  /** Returns the events that end the runs in a restored state, which has no lock claims. */
  static List<Event> interruptRestoredRuns(ClusterState state) {
    JobAttempt.Result result =
        JobAttempt.Result.interrupted("the cluster was restored from a backup");
    return state
        .jobs()
        .all()
        .filter(job -> job.last().isRunning())
        .<Event>map(job -> new JobEvent.Unsuccessful(job, result))
        .toList();
  }

  private boolean isEnabled() {
    return state.cluster().featureLevel() >= FeatureLevel.THIRD;
  }

  private static Decision store(JobState job, List<Event> events) {
    return Decision.accept(Outcome.Done.DONE, List.of(new LockEvent.JobStored(job)), events);
  }

  private static Decision storeWith(Decision.Accept lock, JobState job, List<Event> events) {
    List<LockEvent> changes = new ArrayList<>(lock.locks());
    changes.add(new LockEvent.JobStored(job));
    return Decision.accept(Outcome.Done.DONE, changes, events);
  }

  private static Decision conflict(String message) {
    return Decision.reject(Code.CONFLICT, "job.due_millis", message);
  }

  private static Decision limitExceeded(String scope, int limit) {
    return Decision.reject(
        Code.LIMIT,
        "",
        scope + " can have at most " + limit + " run records; delete those of unused jobs");
  }
}
