package io.baton.cli.command.cluster;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.DryRunOption;
import io.baton.cli.command.bundle.LayoutOption;
import io.baton.cli.text.ListTables;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.Deadline;
import io.baton.proto.v1.ListCoordinatorsRequest;
import io.baton.proto.v1.ListCoordinatorsResponse;
import io.baton.proto.v1.PreviewCoordinatorRemovalRequest;
import io.baton.proto.v1.RemoveCoordinatorRequest;
import io.baton.proto.v1.RemoveCoordinatorResponse;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * Adds one coordinator and removes another. Both steps are safe to retry, so the command can be run
 * again after a failure.
 */
@Command(
    name = "replace",
    footer = {"", "The default --timeout is 2m for each step."},
    description = {
      "Replace a coordinator, which may be down, with a new one.",
      "The new coordinator must already be running, with a new id and an empty data directory. It"
          + " catches up before it becomes a voter."
    })
public final class CoordinatorReplaceCommand extends ClusterSubcommand {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  @Parameters(index = "0", paramLabel = "OLD", description = "Id of the coordinator to remove.")
  String oldId = "";

  @Parameters(
      index = "1",
      paramLabel = "NEW",
      description = "Id of the new coordinator. It must never have been used before.")
  String newId = "";

  @Mixin NewCoordinatorOptions coordinator = new NewCoordinatorOptions();

  @Mixin DryRunOption dryRun = new DryRunOption();

  @Mixin LayoutOption layout = new LayoutOption();

  @Override
  public Duration requestTimeout() {
    return context.timeoutOr(TIMEOUT);
  }

  @Override
  public ExitCode run(ClusterClient cluster) {
    if (oldId.equals(newId)) {
      throw CommandFailure.usage("NEW: a coordinator id cannot be reused; choose another");
    }
    if (list(cluster).getCoordinatorsList().stream()
        .noneMatch(known -> known.getId().equals(oldId))) {
      throw new CommandFailure(
          ExitCode.NOT_FOUND, "there is no coordinator " + oldId + "; see: baton coordinator list");
    }
    if (dryRun.isEnabled()) {
      PreviewCoordinatorRemovalRequest preview =
          PreviewCoordinatorRemovalRequest.newBuilder()
              .setRemoval(RemoveCoordinatorRequest.newBuilder().setId(oldId))
              .setReplacement(coordinator.request(context, newId))
              .build();
      return DryRunOption.print(
          context, context.operator(cluster).cluster().previewRemoval(preview));
    }
    layout.prepare(context, cluster);
    var _ = coordinator.add(context, cluster, newId);
    awaitApplied(cluster);
    context.notice(newId + " has caught up and is now a voter");
    RemoveCoordinatorResponse response = remove(cluster);
    layout.update(context, response.getCoordinatorsList());
    context.printList(
        response.getCoordinatorsList(),
        display -> ListTables.coordinators(response.getCoordinatorsList(), display));
    return ExitCode.OK;
  }

  private ListCoordinatorsResponse list(ClusterClient cluster) {
    return context
        .operator(cluster)
        .cluster()
        .coordinators(ListCoordinatorsRequest.getDefaultInstance());
  }

  /**
   * Waits until the new coordinator has applied the log. It becomes a voter as soon as it has
   * received the log, but cannot serve as leader before it has applied it.
   */
  private void awaitApplied(ClusterClient cluster) {
    long revision = list(cluster).getRevision();
    Deadline deadline = Deadline.in(requestTimeout());
    while (cluster.revisionAt(coordinator.api) < revision) {
      if (deadline.hasPassed()) {
        throw new CommandFailure(
            ExitCode.OUTCOME_OPEN,
            newId
                + " was added, but is lagging or unreachable from this machine; to finish, run:"
                + " baton coordinator remove "
                + oldId);
      }
      LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
    }
  }

  /**
   * Removes the old coordinator, with retries. If it is the leader, it first transfers leadership,
   * and the request must be repeated at the new leader.
   */
  private RemoveCoordinatorResponse remove(ClusterClient cluster) {
    RemoveCoordinatorRequest request =
        RemoveCoordinatorRequest.newBuilder()
            .setActor(context.actor(coordinator.reason))
            .setId(oldId)
            .build();
    Deadline deadline = Deadline.in(requestTimeout());
    while (true) {
      try {
        return context.operator(cluster).cluster().removeCoordinator(request);
      } catch (CommandFailure failure) {
        boolean retryable =
            failure.code() == ExitCode.OUTCOME_OPEN
                || failure
                    .refusal()
                    .filter(refusal -> !refusal.field().equals("allow_shrink"))
                    .isPresent();
        if (!retryable || failure.code() == ExitCode.NOT_FOUND || deadline.hasPassed()) {
          throw failure.withSuffix(
              newId + " was added; to finish, run: baton coordinator remove " + oldId);
        }
        LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
      }
    }
  }
}
