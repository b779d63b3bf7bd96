package io.baton.cli.command.access;

import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.Deadline;
import io.baton.proto.v1.ChangeAccessRequest;
import io.baton.proto.v1.ChangeAccessResponse;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Turns access control on. The leader refuses if that would stop a running service. */
@Command(
    name = "enable",
    description = {
      "Enable authorization: reject requests that no account permits.",
      "Fails, and prints the missing grants, if a connected member or proxy would lose access."
    })
public final class AccessEnableCommand extends AccessChangeCommand {
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(250);

  @Option(names = "--force", description = "Enable it even if members or proxies lose access.")
  boolean force;

  @Override
  public ExitCode run(ClusterClient cluster) {
    ChangeAccessRequest.Builder request =
        ChangeAccessRequest.newBuilder().setEnforce(true).setForce(force);
    if (dryRun.isEnabled()) {
      return preview(cluster, request);
    }
    return printResult(enable(cluster, request), "Access control is on.");
  }

  /** Sends the request, and repeats it while members are reconnecting to a new leader. */
  private ChangeAccessResponse enable(ClusterClient cluster, ChangeAccessRequest.Builder request) {
    Deadline deadline = Deadline.in(context.timeout());
    while (true) {
      try {
        return change(cluster, request);
      } catch (CommandFailure failure) {
        String field = failure.refusal().map(CommandFailure.Refusal::field).orElse("");
        if (field.equals("force")) {
          printNotice(
              "Enabling access control would lock out these clients:",
              context.operator(cluster).access().preview(request.build()).getImpact());
          throw CommandFailure.precondition(
              "access control is still off; grant these clients access, or use --force");
        }
        if (!field.equals("enforce") || deadline.hasPassed()) {
          throw failure;
        }
        deadline.sleep(RETRY_INTERVAL);
      }
    }
  }
}
