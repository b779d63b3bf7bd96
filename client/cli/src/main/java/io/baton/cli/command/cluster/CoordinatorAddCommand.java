package io.baton.cli.command.cluster;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.bundle.LayoutOption;
import io.baton.cli.text.ListTables;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.AddCoordinatorResponse;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * Adds a coordinator to the cluster. The coordinator must be running, with an empty data directory
 * and an id that was never used.
 */
@Command(
    name = "add",
    footer = {"", "The default --timeout is 1m."},
    description =
        "Add a coordinator. It must already be running, with a new id and an empty data directory.")
public final class CoordinatorAddCommand extends ClusterSubcommand {
  /**
   * Allows time for the new coordinator to catch up, which it must do before it becomes a voter.
   */
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @Parameters(
      paramLabel = "ID",
      description = "Id of the new coordinator. It must never have been used before.")
  String id = "";

  @Mixin NewCoordinatorOptions coordinator = new NewCoordinatorOptions();

  @Mixin LayoutOption layout = new LayoutOption();

  @Override
  public Duration requestTimeout() {
    return context.timeoutOr(TIMEOUT);
  }

  @Override
  public ExitCode run(ClusterClient cluster) {
    layout.prepare(context, cluster);
    AddCoordinatorResponse response = coordinator.add(context, cluster, id);
    layout.update(context, response.getCoordinatorsList());
    context.printList(
        response.getCoordinatorsList(),
        display -> ListTables.coordinators(response.getCoordinatorsList(), display));
    return ExitCode.OK;
  }
}
