package io.baton.cli.command.group;

import io.baton.cli.command.InterruptNotice;
import io.baton.cli.output.PlainJson;
import io.baton.operator.ExitCode;
import io.baton.operator.JobAdmin;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.EnumNames;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.JobOutcome;
import io.baton.proto.v1.JobRunRecord;
import io.baton.proto.v1.RunJobRequest;
import io.baton.proto.v1.RunJobResponse;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Implements {@code baton jobs run}, which has a member run a job once, outside its schedule. */
@Command(
    name = "run",
    description = {
      "Run a job now, on one of the members that have it.",
      "The run holds the job's lock, has one attempt, and does not change the schedule. It repeats the latest due time if that was missed or did not succeed. If a requested run is already pending or running, the command waits for that one."
    },
    footer = {
      "",
      "The command waits for at most --timeout (default: 10m). It exits with 1 if the run fails or the request expires, and with 7 if the request is still open, for example until the next invocation of baton once, or if no coordinator confirmed it."
    })
public final class JobRunCommand extends JobOrLockCommand {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  @Option(
      names = "--no-wait",
      negatable = true,
      description = "With --no-wait, return at once instead of waiting until the run has ended.")
  boolean wait = true;

  @Override
  public ExitCode run(ClusterClient cluster) {
    JobAdmin jobs = context.operator(cluster).jobs();
    RunJobRequest request =
        RunJobRequest.newBuilder()
            .setActor(context.actor(reason))
            .setGroup(group)
            .setName(name)
            .build();
    RunJobResponse response = jobs.requestRun(request);
    if (!wait) {
      context.print(response, () -> "Requested a run of " + subject("job") + ".");
      return ExitCode.OK;
    }
    JobRunRecord run =
        InterruptNotice.during(
            context,
            List.of("interrupted; the request stays in place: baton jobs --runs"),
            () ->
                jobs.awaitRun(
                    group,
                    name,
                    response.getRequestedMillis(),
                    context.timeoutOr(TIMEOUT),
                    line -> context.printProgress(EnumNames.printable(line))));
    context.printPlain(() -> PlainJson.of(run), display -> describe(run));
    return run.getOutcome() == JobOutcome.JOB_OUTCOME_SUCCEEDED ? ExitCode.OK : ExitCode.FAILED;
  }

  private String describe(JobRunRecord run) {
    String outcome =
        switch (run.getOutcome()) {
          case JOB_OUTCOME_SUCCEEDED -> "succeeded";
          case JOB_OUTCOME_FAILED -> "failed";
          default -> "was interrupted";
        };
    return "The run of %s %s on %s after %s%s"
        .formatted(
            subject("job"),
            outcome,
            run.getMember(),
            TimeFormats.span(run.getEndedMillis() - run.getStartedMillis()),
            run.getDetail().isEmpty() ? "." : ": " + EnumNames.printable(run.getDetail()));
  }
}
