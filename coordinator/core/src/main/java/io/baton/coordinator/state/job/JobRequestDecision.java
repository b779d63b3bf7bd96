package io.baton.coordinator.state.job;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.command.Outcome.Code;
import io.baton.coordinator.state.decision.Decision;
import io.baton.coordinator.state.lock.LockDecisions;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.spec.ReplayRule;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decides one request of a member about a job. An instance is used once, and collects the changes
 * of the record in {@link #update}.
 *
 * <p>From feature level 4 on, a claim that is not granted can still change the record. Such a claim
 * is accepted without a lock. Deciding it again then yields the rejection for the member.
 *
 * <p>A report of a missed run does not block a later claim, or a leader whose clock is ahead would
 * stop every job. A requested run repeats an unfinished due time, because jobs derive their work
 * from that time.
 */
final class JobRequestDecision {
  /** The assumed time between due times if a job has no schedule. */
  private static final long DEFAULT_PERIOD_MILLIS = StateLimits.DAY_MILLIS;

  /** How often an agent registers an idle job again. */
  private static final long REFRESH_MILLIS = 3_600_000;

  /** How many changes in a series of schedule changes appear in the history. */
  private static final int MAX_RESCHEDULED_EVENTS = 5;

  private final ClusterState state;
  private final JobCommand.RequestJob command;
  private final Member member;
  private final long now;
  private final boolean supervised;
  private final JobState stored;
  private JobUpdate update;

  JobRequestDecision(
      ClusterState state, JobCommand.RequestJob command, Member member, JobState job, long now) {
    this.state = state;
    this.command = command;
    this.member = member;
    this.now = now;
    this.supervised = state.cluster().has(ReplayRule.JOB_REVIEWS);
    this.stored = job;
    this.update =
        supervised
            ? JobReview.repair(
                continueRetired(state, job, now),
                command.requested() ? 0 : command.dueMillis(),
                now)
            : new JobUpdate(job);
  }

  /** Lets a new record continue after the latest due time of a retired job of the same name. */
  private static JobState continueRetired(ClusterState state, JobState job, long now) {
    long dueMillis = state.lifetimes().retiredDueMillis(job.group(), job.name());
    return dueMillis == 0 ? job : job.continuingAfter(dueMillis, now);
  }

  Decision decide() {
    JobState job = update.job();
    if (command.action() == JobCommand.Action.READ) {
      return storeOr(Decision.noChange());
    }
    if (command.action() == JobCommand.Action.REGISTER) {
      register(withScheduler(job), command.schedule(), 0);
      return storeOr(Decision.noChange());
    }
    if (command.requested()) {
      return claim(job, checkRequest(job));
    }
    long aheadMillis = command.dueMillis() - now;
    if (aheadMillis > StateLimits.MAX_DUE_AHEAD_MILLIS) {
      return storeOr(
          conflict(
              "the due time is "
                  + aheadMillis
                  + " ms ahead of the leader's clock, and the limit is "
                  + StateLimits.MAX_DUE_AHEAD_MILLIS
                  + " ms; check the clocks of this member and of the coordinators"));
    }
    boolean skips = command.action() == JobCommand.Action.SKIP;
    if (job.isSuspendedAt(command.dueMillis())) {
      register(job.passedInSuspension(command.dueMillis(), now), command.schedule(), 0);
      return storeOr(
          skips
              ? Decision.noChange()
              : conflict("an operator has suspended the job at this due time"));
    }
    return skips ? skip(job) : claim(job, checkDueTime(job));
  }

  /**
   * Only a long-running member registers its jobs when it starts, so only its silence says
   * anything.
   */
  private JobState withScheduler(JobState job) {
    if (!supervised || JobAdmission.isCommandMember(member)) {
      return job;
    }
    JobSchedulers schedulers =
        job.supervision()
            .schedulers()
            .with(member, state.requireGroup(job.group()), state.jobs().size());
    return job.with(job.supervision().with(schedulers));
  }

  private Decision skip(JobState job) {
    long due = command.dueMillis();
    if (due <= job.last().dueMillis()) {
      return storeOr(Decision.noChange());
    }
    register(job.skipped(due), command.schedule(), due);
    if (due > job.missedDueMillis()) {
      Event missed = new JobEvent.Missed(job.group(), job.name(), due, "too late to start");
      update = update.then(update.job(), missed);
    }
    return update.accept();
  }

  private Decision claim(JobState job, @Nullable Decision conflict) {
    Decision acquired =
        conflict != null ? conflict : new LockDecisions(state).decide(command.lock());
    if (!(acquired instanceof Decision.Accept lock)) {
      // Only the response to a conflict has the record.
      return acquired instanceof Decision.Reject reject
              && reject.rejection().code() == Code.CONFLICT
          ? storeOr(acquired)
          : acquired;
    }
    if (supervised && JobAdmission.defers(state, job, command, member, now)) {
      return defer(job);
    }
    long due = command.dueMillis();
    long epoch = state.locks().nextEpoch(now);
    JobState admitted = supervised ? admitted(job) : job;
    if (command.requested()) {
      JobAttempt attempt = JobAttempt.NONE.next(due, member.id(), epoch, now);
      update = update.then(admitted.with(admitted.control().started(attempt)));
    } else {
      register(
          admitted.started(job.last().next(due, member.id(), epoch, now)), command.schedule(), due);
    }
    return update.accept(lock.locks());
  }

  private Decision defer(JobState job) {
    JobTiming schedule = command.schedule();
    update = update.then(JobAdmission.deferred(job, now));
    if (schedule != null && !command.requested() && job.schedule().equals(JobTiming.NONE)) {
      // A new record expects the deferred due time, so that a missed run is reported.
      register(update.job(), schedule.expecting(command.dueMillis()), 0);
    }
    return storeOr(
        conflict(
            "member "
                + member.id()
                + " is not fit, and waits for a ready member to claim the run"));
  }

  /** Returns the record with what feature level 4 keeps about a granted claim. */
  private JobState admitted(JobState job) {
    JobSupervision supervision = JobAdmission.granted(job, command, member).supervision();
    ClaimedDueTimes claimed = supervision.claimed().orUpTo(job.last().dueMillis());
    return job.with(
        supervision
            .with(supervision.runs().started(now + allowedMillis(job)))
            .with(command.requested() ? claimed : claimed.plus(command.dueMillis())));
  }

  /**
   * Returns how long a run may take before it is reported: until a due time one period later would
   * be missed, and at least twice as long as any recent success.
   */
  private long allowedMillis(JobState job) {
    JobState planned = command.requested() ? job : job.registered(command.schedule(), now);
    JobTiming schedule = command.requested() ? null : command.schedule();
    long period =
        schedule != null
            ? schedule.nextDueMillis() - command.dueMillis()
            : job.schedule().nextDueMillis() - Math.min(now, lastDueOrNow(job));
    if (planned.schedule().hasFixedDelay()) {
      period = planned.schedule().fixedDelayMillis();
    }
    return Math.max(
        (period > 0 ? period : DEFAULT_PERIOD_MILLIS) + planned.latenessMillis(),
        2 * job.supervision().runs().longestSuccessMillis());
  }

  private long lastDueOrNow(JobState job) {
    return job.last().dueMillis() == 0 ? now : job.last().dueMillis();
  }

  private @Nullable Decision checkRequest(JobState job) {
    if (job.current().isRunning()) {
      return running(job);
    }
    return command.dueMillis() == job.control().requestedMillis()
        ? null
        : conflict("no request of an operator with this time is pending");
  }

  private @Nullable Decision checkDueTime(JobState job) {
    JobAttempt last = job.last();
    long due = command.dueMillis();
    if (job.current().isRunning()) {
      return running(job);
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
    if (due == job.control().remediedDueMillis()) {
      return conflict("a requested run has repeated the due time, and has succeeded");
    }
    if (last.status() == JobAttempt.Status.NEVER_RUN) {
      return conflict("the due time was claimed before, and its outcome is no longer known");
    }
    return last.attempts() >= Math.max(1, command.maxAttempts())
        ? conflict("the due time has used up its attempts")
        : null;
  }

  /**
   * Continues with the changed record, and registers the schedule in it.
   *
   * @param due the due time that the change claims or skips, or 0 if there is none
   */
  private void register(JobState changed, @Nullable JobTiming schedule, long due) {
    JobState before = update.job();
    JobState next = changed.registered(schedule, now);
    update = update.then(next, superseded(before, next, due));
    if (supervised
        && before.isRescheduledBy(schedule)
        && !before.schedule().equals(JobTiming.NONE)) {
      noteRescheduled(before.schedule());
    }
  }

  private void noteRescheduled(JobTiming replaced) {
    JobState job = update.job();
    long nextRun = Math.max(replaced.nextDueMillis(), job.schedule().nextDueMillis());
    nextRun = Math.max(nextRun, now + replaced.fixedDelayMillis());
    long returnMillis =
        JobAdmission.isCommandMember(member) ? nextRun : Math.min(nextRun, now + REFRESH_MILLIS);
    ScheduleChanges before = job.supervision().scheduleChanges();
    ScheduleChanges after = before.plus(replaced.description(), now, returnMillis);
    Map<String, String> details =
        Map.of("previous", replaced.description(), "schedule", job.schedule().description());
    List<Event> events = new ArrayList<>();
    if (after.count() <= MAX_RESCHEDULED_EVENTS) {
      events.add(new JobEvent.Noted(HistoryEvent.Type.JOB_RESCHEDULED, job, member.id(), details));
    }
    if (after.isConflict() && !before.isConflict()) {
      events.add(
          new JobEvent.Noted(HistoryEvent.Type.JOB_SCHEDULE_CONFLICT, job, member.id(), details));
    }
    update = update.then(job.with(job.supervision().with(after)), events);
  }

  /** Reports the expected due time as missed if it has arrived, and a change passes over it. */
  private List<Event> superseded(JobState before, JobState after, long due) {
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

  /** Returns the decision to store the record if it has changed, and otherwise the given one. */
  private Decision storeOr(Decision unchanged) {
    return update.job().equals(stored) ? unchanged : update.accept();
  }

  private static Decision running(JobState job) {
    return conflict("the job is running on member " + job.current().member());
  }

  private static Decision conflict(String message) {
    return Decision.reject(Code.CONFLICT, "job.due_millis", message);
  }
}
