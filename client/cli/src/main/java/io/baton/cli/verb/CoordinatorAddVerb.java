package io.baton.cli.verb;

import io.baton.cli.text.Tables;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.AddCoordinatorResponse;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Takes a new coordinator in; it must run, with an empty disk and an id never used before. */
@Command(
    name = "add",
    footer = {"", "Without --timeout it may take 1m."},
    description = "Add a coordinator. It must run already, with a new id and an empty directory.")
final class CoordinatorAddVerb extends Verb {
  /** It catches up before it votes. */
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @Parameters(paramLabel = "ID", description = "Its id, never used before.")
  String id = "";

  @Mixin NewCoordinator coordinator = new NewCoordinator();

  CoordinatorAddVerb(Context context) {
    super(context);
  }

  @Override
  Duration requestTimeout() {
    return context.timeoutOr(TIMEOUT);
  }

  @Override
  ExitCode run(ClusterClient cluster) {
    AddCoordinatorResponse reply = coordinator.add(context, cluster, id);
    context.print(
        reply,
        reply.getCoordinatorsList(),
        display -> Tables.coordinators(reply.getCoordinatorsList(), display));
    return ExitCode.OK;
  }
}
