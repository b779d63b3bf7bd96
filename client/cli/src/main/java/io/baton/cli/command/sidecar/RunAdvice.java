package io.baton.cli.command.sidecar;

import io.baton.agent.job.RunResult;
import io.baton.proto.v1.JobOutcome;
import io.baton.proto.v1.JobRecord;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/** Tells a user at a terminal why {@code baton once} ran nothing, and how to get a run. */
record RunAdvice(String group, String name) {

  /**
   * Returns the advice for a result, or empty if there is none.
   *
   * @param record reads the job's record, which the account may not be allowed to do
   */
  Optional<String> on(RunResult result, Instant dueTime, Supplier<Optional<JobRecord>> record) {
    String skipped = "job \"%s\" was not started: ".formatted(name);
    return switch (result.status()) {
      case SUCCEEDED, MISSED -> Optional.empty();
      case FAILED -> Optional.of("job \"%s\" has failed; %s".formatted(name, runAgain()));
      case ALREADY_RUN -> Optional.of(skipped + alreadyRun(result.runner(), dueTime, record.get()));
      case SUPERSEDED ->
          Optional.of(
              skipped
                  + "%s has claimed a later due time than %s; check the clocks, and see: baton jobs %s"
                      .formatted(result.runner(), dueTime, group));
      case SUSPENDED ->
          Optional.of(skipped + "it is suspended; to resume it: baton jobs resume " + arguments());
    };
  }

  private String alreadyRun(String runner, Instant dueTime, Optional<JobRecord> record) {
    Optional<JobRecord> run = record.filter(job -> job.getDueMillis() == dueTime.toEpochMilli());
    JobOutcome outcome = run.map(JobRecord::getOutcome).orElse(JobOutcome.JOB_OUTCOME_UNSPECIFIED);
    if (run.filter(job -> job.getRemediedDueMillis() == job.getDueMillis()).isPresent()) {
      return "the run for %s was repeated on request, and has succeeded".formatted(dueTime);
    }
    String verb =
        switch (outcome) {
          case JOB_OUTCOME_RUNNING -> "is running";
          case JOB_OUTCOME_SUCCEEDED -> "has already succeeded";
          case JOB_OUTCOME_FAILED -> "has already failed";
          case JOB_OUTCOME_INTERRUPTED -> "was interrupted";
          default -> "was already claimed";
        };
    String detail = run.map(JobRecord::getDetail).orElse("");
    return "the run for %s %s on %s"
            .formatted(dueTime, verb, run.map(JobRecord::getMember).orElse(runner))
        + (detail.isEmpty() ? "" : " (" + detail + ")")
        + (outcome == JobOutcome.JOB_OUTCOME_RUNNING ? "" : "; " + runAgain());
  }

  /**
   * Without {@code --no-wait}, the request would wait for the run that the user has yet to start.
   */
  String runAgain() {
    return "for another run, repeat this command after: baton jobs run "
        + arguments()
        + " --no-wait";
  }

  private String arguments() {
    return group
        + " "
        + (name.matches("[\\w./:@-]+") ? name : "'" + name.replace("'", "'\\''") + "'");
  }
}
