package io.baton.cli.verb;

import io.baton.cli.text.Levels;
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
final class RaiseLevelVerb extends Verb {
  @Option(names = "--dry-run", description = "Only say what is possible.")
  boolean dryRun;

  @Option(names = "--reason", paramLabel = "TEXT", description = "Kept in the history.")
  String reason = "";

  RaiseLevelVerb(Context context) {
    super(context);
  }

  @Override
  ExitCode run(ClusterClient cluster) {
    RaiseLevelRequest request =
        RaiseLevelRequest.newBuilder()
            .setActor(context.actor(reason))
            .setValidateOnly(dryRun)
            .build();
    RaiseLevelResponse reply = cluster.once(stub -> stub.raiseLevel(request));
    context.print(reply, () -> Levels.text(reply));
    return ExitCode.OK;
  }
}
