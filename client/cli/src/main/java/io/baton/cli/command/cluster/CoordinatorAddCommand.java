package io.baton.cli.command.cluster;

import io.baton.cli.command.CliContext;
import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.text.ListTables;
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
public final class CoordinatorAddCommand extends ClusterSubcommand {
  /** It catches up before it votes. */
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @Parameters(paramLabel = "ID", description = "Its id, never used before.")
  String id = "";

  @Mixin NewCoordinatorOptions coordinator = new NewCoordinatorOptions();

  public CoordinatorAddCommand(CliContext context) {
    super(context);
  }

  @Override
  public Duration requestTimeout() {
    return context.timeoutOr(TIMEOUT);
  }

  @Override
  public ExitCode run(ClusterClient cluster) {
    AddCoordinatorResponse reply = coordinator.add(context, cluster, id);
    context.print(
        reply,
        reply.getCoordinatorsList(),
        display -> ListTables.coordinators(reply.getCoordinatorsList(), display));
    return ExitCode.OK;
  }
}
