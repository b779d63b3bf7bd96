package io.baton.cli.command.cluster;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.DryRunOption;
import io.baton.cli.command.bundle.LayoutOption;
import io.baton.cli.text.ListTables;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.PreviewCoordinatorRemovalRequest;
import io.baton.proto.v1.RemoveCoordinatorRequest;
import io.baton.proto.v1.RemoveCoordinatorResponse;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Removes a coordinator from the cluster. Its id cannot be reused. */
@Command(
    name = "remove",
    footer = {"", "The default --timeout is 1m."},
    description = "Remove a coordinator permanently. Its id cannot be reused.")
public final class CoordinatorRemoveCommand extends ClusterSubcommand {
  /** Allows time for a leadership transfer, which is needed if the leader is removed. */
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @Parameters(paramLabel = "ID", description = "Id of the coordinator to remove.")
  String id = "";

  @Option(
      names = "--allow-shrink",
      description = "Allow the removal even if fewer than three coordinators would remain.")
  boolean allowShrink;

  @Option(names = "--reason", paramLabel = "TEXT", description = "Reason to record in the history.")
  String reason = "";

  @Mixin DryRunOption dryRun = new DryRunOption();

  @Mixin LayoutOption layout = new LayoutOption();

  @Override
  public Duration requestTimeout() {
    return context.timeoutOr(TIMEOUT);
  }

  @Override
  public ExitCode run(ClusterClient cluster) {
    RemoveCoordinatorRequest request =
        RemoveCoordinatorRequest.newBuilder()
            .setActor(context.actor(reason))
            .setId(id)
            .setAllowShrink(allowShrink)
            .build();
    if (dryRun.isEnabled()) {
      PreviewCoordinatorRemovalRequest preview =
          PreviewCoordinatorRemovalRequest.newBuilder().setRemoval(request).build();
      return DryRunOption.print(
          context, context.operator(cluster).cluster().previewRemoval(preview));
    }
    layout.prepare(context, cluster);
    RemoveCoordinatorResponse response =
        context.operator(cluster).cluster().removeCoordinator(request);
    layout.update(context, response.getCoordinatorsList());
    context.printList(
        response.getCoordinatorsList(),
        display -> ListTables.coordinators(response.getCoordinatorsList(), display));
    return ExitCode.OK;
  }
}
