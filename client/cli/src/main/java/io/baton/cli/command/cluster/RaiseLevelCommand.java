package io.baton.cli.command.cluster;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.text.FeatureLevelText;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.RaiseLevelRequest;
import io.baton.proto.v1.RaiseLevelResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Raises the cluster's feature level at once, instead of waiting for the leader to do so. */
@Command(
    name = "raise-level",
    description = {
      "Raise the feature level now, to the highest that all coordinators support.",
      "The level also rises by itself once every coordinator has supported the new one for 24"
          + " hours. Afterwards you cannot roll back to an older version."
    })
public final class RaiseLevelCommand extends ClusterSubcommand {
  @Option(
      names = "--dry-run",
      description = "Show whether the feature level can be raised, without raising it.")
  boolean dryRun;

  @Option(names = "--reason", paramLabel = "TEXT", description = "Reason to record in the history.")
  String reason = "";

  @Override
  public ExitCode run(ClusterClient cluster) {
    RaiseLevelRequest request =
        RaiseLevelRequest.newBuilder()
            .setActor(context.actor(reason))
            .setValidateOnly(dryRun)
            .build();
    RaiseLevelResponse response = context.operator(cluster).cluster().raiseFeatureLevel(request);
    context.print(response, () -> FeatureLevelText.text(response));
    return ExitCode.OK;
  }
}
