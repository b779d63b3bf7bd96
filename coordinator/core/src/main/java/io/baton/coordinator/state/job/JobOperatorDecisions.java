package io.baton.coordinator.state.job;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.Outcome.Code;
import io.baton.coordinator.state.decision.Decision;
import io.baton.coordinator.state.decision.GroupDecisions;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.spec.ReplayRule;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.function.Function;

/** Decides an operator's commands about a job. Reads the state but does not change it. */
final class JobOperatorDecisions {
  private final ClusterState state;

  JobOperatorDecisions(ClusterState state) {
    this.state = state;
  }

  Decision delete(JobCommand.DeleteJob command) {
    return withJob(
        ReplayRule.JOBS,
        command.group(),
        command.name(),
        job ->
            job.current().isRunning()
                ? Decision.reject(
                    Code.PRECONDITION,
                    "name",
                    "job "
                        + job.name()
                        + " is running on member "
                        + job.current().member()
                        + "; wait for the run to end, or release its lock")
                : Decision.accept(new JobEvent.Deleted(job)));
  }

  Decision run(JobCommand.RunJob command, long now) {
    return withJob(
        ReplayRule.JOB_CONTROLS, command.group(), command.name(), job -> request(job, now));
  }

  /**
   * A request joins one that is pending or running, so that a repeated command runs nothing twice.
   */
  private Decision request(JobState job, long now) {
    if (job.control().hasOpenRequest()) {
      return Decision.noChange();
    }
    if (state.jobs().countOpenRequests(job.group()) >= StateLimits.MAX_REQUESTED_JOBS) {
      return Decision.reject(
          Code.LIMIT,
          "",
          "a group can have at most "
              + StateLimits.MAX_REQUESTED_JOBS
              + " requested runs at a time; wait for some of them to end");
    }
    // The time identifies the run, so it must differ from that of the previous request.
    long previous = job.control().latestRequestMillis();
    long millis = JobReview.isAhead(previous + 1, now) ? now : Math.max(now, previous + 1);
    return new JobUpdate(job)
        .then(
            job.with(job.control().withRequest(millis)),
            new JobEvent.Noted(HistoryEvent.Type.JOB_RUN_REQUESTED, job, "", millis))
        .accept();
  }

  Decision suspend(JobCommand.SuspendJob command, long now) {
    return withJob(
        ReplayRule.JOB_CONTROLS,
        command.group(),
        command.name(),
        job -> {
          if (job.control().suspended() == command.suspended()) {
            return Decision.noChange();
          }
          JobState next =
              command.suspended() ? job.with(job.control().withSuspended(true)) : job.resumed(now);
          HistoryEvent.Type type =
              command.suspended() ? HistoryEvent.Type.JOB_SUSPENDED : HistoryEvent.Type.JOB_RESUMED;
          return new JobUpdate(job)
              .then(JobAdmission.reset(next), new JobEvent.Noted(type, job))
              .accept();
        });
  }

  private Decision withJob(
      ReplayRule rule, String group, String name, Function<JobState, Decision> decider) {
    if (!state.cluster().has(rule)) {
      return Decision.rejectWithout(rule);
    }
    if (state.group(group) == null) {
      return GroupDecisions.noGroup("group", group);
    }
    JobState job = state.jobs().get(group, name);
    return job == null
        ? Decision.reject(Code.NOT_FOUND, "name", "there is no job " + name + " in group " + group)
        : decider.apply(job);
  }
}
