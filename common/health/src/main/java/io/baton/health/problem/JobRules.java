package io.baton.health.problem;

import io.baton.files.internal.MetadataKeys;
import io.baton.health.JobHealth;
import io.baton.proto.v1.JobProblem;
import io.baton.proto.v1.JobRecord;
import io.baton.proto.v1.JobRunRecord;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** The problems of a group's jobs. Jobs with the same kind of problem share one entry. */
final class JobRules {

  private JobRules() {}

  static void check(ProblemFacts facts, GroupFacts group, Consumer<Problem> found) {
    JobHealth.byProblem(group.problemJobs())
        .forEach((kind, jobs) -> found.accept(problem(group, kind, jobs)));
    checkCrontabs(group, found);
  }

  /** A line that loses its due time to another version counts as missed only an hour later. */
  private static void checkCrontabs(GroupFacts group, Consumer<Problem> found) {
    long versions =
        group.members().stream()
            .map(member -> member.getMetadataOrDefault(MetadataKeys.CRONTAB_VERSION, ""))
            .filter(version -> !version.isEmpty())
            .distinct()
            .count();
    if (versions > 1) {
      found.accept(
          group.problem(
              ProblemCode.CRONTAB_DIFFERS,
              "",
              "%s has %d versions of its crontab, and runs the lines of only one at each due time"
                  .formatted(group.name(), versions),
              new Remedy(
                  "give all machines the same crontab; the member ids end with the versions",
                  group.command("members"))));
    }
  }

  private static Problem problem(GroupFacts group, JobProblem kind, List<JobRecord> jobs) {
    JobRecord first = jobs.get(0);
    JobRunRecord run = JobHealth.latestRun(first);
    String text = group.name() + ": " + JobHealth.describe(kind, jobs);
    String job = " " + group.name() + " " + Remedy.argument(first.getName(), "JOB");
    String rerun = "baton jobs run" + job;
    BiFunction<ProblemCode, Remedy, Problem> problem =
        (code, remedy) ->
            group.problem(code, "", text, jobs.size() == 1 ? remedy : forEach(group, remedy));
    return switch (kind) {
      case JOB_PROBLEM_MISSED ->
          problem
              .apply(
                  ProblemCode.JOB_MISSED,
                  new Remedy("start a member that has the job, then", rerun))
              .since(first.getMissedDueMillis());
      case JOB_PROBLEM_FAILED ->
          problem
              .apply(
                  ProblemCode.JOB_FAILED,
                  new Remedy("fix the cause" + cause(run) + ", then", rerun))
              .since(run.getEndedMillis());
      case JOB_PROBLEM_INTERRUPTED ->
          problem
              .apply(
                  ProblemCode.JOB_INTERRUPTED,
                  new Remedy("check what the run left undone, then", rerun))
              .since(run.getEndedMillis());
      case JOB_PROBLEM_OVERRUN ->
          problem.apply(
              ProblemCode.JOB_OVERRUN,
              new Remedy(
                  "give the job a maximum run time; if it hangs", "baton locks release" + job));
      case JOB_PROBLEM_FUTURE_RECORD ->
          problem.apply(
              ProblemCode.JOB_FUTURE_RECORD,
              new Remedy("correct the clocks; if the problem stays", "baton jobs delete" + job));
      default ->
          problem.apply(
              ProblemCode.JOB_SCHEDULE_CONFLICT,
              Remedy.advice("give all members the same schedule and time zone"));
    };
  }

  private static String cause(JobRunRecord run) {
    return run.getDetail().isEmpty() ? "" : " (" + run.getDetail() + ")";
  }

  private static Remedy forEach(GroupFacts group, Remedy first) {
    return new Remedy(first.text() + "; to list the others", JobHealth.listCommand(group.name()));
  }
}
