package io.baton.coordinator.state.job;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Outcome.Code;
import io.baton.coordinator.state.decision.AgentDecisions;
import io.baton.coordinator.state.decision.Decision;
import io.baton.coordinator.state.lock.ClaimRef;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.lock.LockDecisions;
import io.baton.coordinator.state.model.Lifetime;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.spec.ReplayRule;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides {@link JobCommand}s. Reads the state but does not change it.
 *
 * <p>A run is a claim on the lock that has the job's name. The lock keeps runs from overlapping,
 * and the run record keeps a due time from being run again.
 */
public final class JobDecisions {
  private final ClusterState state;
  private final LockDecisions locks;
  private final JobOperatorDecisions operators;
  private final long roundMillis;

  /** Creates the decider for a round with the given wall-clock time. */
  public JobDecisions(ClusterState state, long roundMillis) {
    this.state = state;
    this.locks = new LockDecisions(state);
    this.operators = new JobOperatorDecisions(state);
    this.roundMillis = roundMillis;
  }

  public Decision decide(JobCommand command) {
    return switch (command) {
      case JobCommand.RequestJob c -> request(c);
      case JobCommand.FinishJob c -> finish(c);
      case JobCommand.MissJob c -> miss(c);
      case JobCommand.DeleteJob c -> operators.delete(c);
      case JobCommand.RunJob c -> operators.run(c, roundMillis);
      case JobCommand.SuspendJob c -> operators.suspend(c, roundMillis);
      case JobCommand.ReviewJob c -> review(c);
    };
  }

  private Decision request(JobCommand.RequestJob command) {
    ReplayRule rule = ruleFor(command);
    if (!state.cluster().has(rule)) {
      return Decision.rejectWithout(rule);
    }
    Outcome.Rejected invalid = JobValidation.validate(command);
    if (invalid != null) {
      return new Decision.Reject(invalid);
    }
    LockCommand.Acquire lock = command.lock();
    Member member = state.member(lock.session(), lock.group(), lock.joinRevision());
    if (member == null) {
      return AgentDecisions.noMembership(lock.group());
    }
    JobState job = state.jobs().get(lock.group(), lock.name());
    if ((job == null && command.action() == JobCommand.Action.READ)
        || state.claim(new ClaimRef(lock.session(), lock.group(), lock.number())) != null) {
      return Decision.noChange();
    }
    return mayHaveRunBeforeRetirement(command, job)
        ? tooOld(command)
        : job == null ? create(command, member) : change(job, command, member);
  }

  /**
   * Returns whether a job's first claim might repeat one of a retired job whose name is not kept.
   */
  private boolean mayHaveRunBeforeRetirement(
      JobCommand.RequestJob command, @Nullable JobState job) {
    String group = command.lock().group();
    long merged = state.lifetimes().retiredDueMillis(group, Lifetime.RetiredJob.OTHERS);
    return merged != 0
        && command.action() == JobCommand.Action.CLAIM
        && !command.requested()
        && command.dueMillis() <= merged
        && (job == null
                ? state.lifetimes().retiredDueMillis(group, command.lock().name())
                : job.last().dueMillis())
            == 0;
  }

  private static Decision tooOld(JobCommand.RequestJob command) {
    return Decision.reject(
        Code.INVALID,
        "job.due_millis",
        "group "
            + command.lock().group()
            + " no longer knows whether this due time has run, because it has forgotten the names of its oldest retired jobs; use a due time of the last 30 days");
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
    return new JobRequestDecision(state, command, member, job, roundMillis).decide();
  }

  private Decision finish(JobCommand.FinishJob command) {
    JobAttempt.Result result = command.result();
    Outcome.Rejected invalid = JobValidation.validate(result);
    if (invalid != null) {
      return new Decision.Reject(invalid);
    }
    LockCommand.Release release = command.lock();
    LockClaimState claim =
        state.claim(new ClaimRef(release.session(), release.group(), release.number()));
    JobState job = claim == null ? null : state.jobs().runningUnder(claim);
    Decision released = locks.decide(release);
    if (job == null || !(released instanceof Decision.Accept lock)) {
      return released;
    }
    int runsKept = state.jobs().runsKept(state.cluster());
    return result.status() == JobAttempt.Status.SUCCEEDED
        ? new JobUpdate(job.ended(result, roundMillis, runsKept)).accept(lock.locks())
        : Decision.accept(
            Outcome.Done.DONE, lock.locks(), List.of(new JobEvent.Unsuccessful(job, result)));
  }

  private Decision miss(JobCommand.MissJob command) {
    JobState job = state.jobs().get(command.group(), command.name());
    if (job == null
        || !job.awaitsRun()
        || job.schedule().nextDueMillis() != command.dueMillis()
        || roundMillis <= job.deadlineMillis()) {
      return Decision.obsolete("the due time is no longer expected, or is not late yet");
    }
    return Decision.accept(
        new JobEvent.Missed(job.group(), job.name(), command.dueMillis(), "not claimed in time"));
  }

  private Decision review(JobCommand.ReviewJob command) {
    JobState job =
        state.cluster().has(ReplayRule.JOB_REVIEWS)
            ? state.jobs().get(command.group(), command.name())
            : null;
    JobUpdate update = job == null ? null : JobReview.review(job, roundMillis);
    return update == null || update.job().equals(job)
        ? Decision.obsolete("no deadline of the job has passed")
        : update.accept();
  }

  /** Returns the events that end the runs in a restored state, which has no lock claims. */
  public static List<Event> interruptRestoredRuns(ClusterState state) {
    JobAttempt.Result result =
        JobAttempt.Result.interrupted("the cluster was restored from a backup");
    return state
        .jobs()
        .all()
        .filter(job -> job.current().isRunning())
        .<Event>map(job -> new JobEvent.Unsuccessful(job, result))
        .toList();
  }

  /** Returns the rule that introduced the newest field that the request uses. */
  private static ReplayRule ruleFor(JobCommand.RequestJob command) {
    if (command.requested()) {
      return ReplayRule.JOB_CONTROLS;
    }
    return command.unfit() ? ReplayRule.JOBS_PREFER_FIT_MEMBERS : ReplayRule.JOBS;
  }

  private static Decision limitExceeded(String scope, int limit) {
    return Decision.reject(
        Code.LIMIT,
        "",
        scope + " can have at most " + limit + " run records; delete those of unused jobs");
  }
}
