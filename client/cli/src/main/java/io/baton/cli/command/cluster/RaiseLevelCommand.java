package io.baton.cli.command.cluster;

import io.baton.cli.command.CliContext;
import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.text.FeatureLevelText;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.RaiseLevelRequest;
import io.baton.proto.v1.RaiseLevelResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The last step of an upgrade. */
@Command(
    name = "raise-level",
    description = {
      "Let the cluster use what all its coordinators know by now: the last step of an upgrade.",
      "There is no way back to an older version afterwards."
    })
public final class RaiseLevelCommand extends ClusterSubcommand {
  @Option(names = "--dry-run", description = "Only say what is possible.")
  boolean dryRun;

  @Option(names = "--reason", paramLabel = "TEXT", description = "Kept in the history.")
  String reason = "";

  public RaiseLevelCommand(CliContext context) {
    super(context);
  }

  @Override
  public ExitCode run(ClusterClient cluster) {
    RaiseLevelRequest request =
        RaiseLevelRequest.newBuilder()
            .setActor(context.actor(reason))
            .setValidateOnly(dryRun)
            .build();
    RaiseLevelResponse reply = cluster.once(stub -> stub.raiseLevel(request));
    context.print(reply, () -> FeatureLevelText.text(reply));
    return ExitCode.OK;
  }
}
