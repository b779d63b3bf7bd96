package io.baton.cli.command.cluster;

import io.baton.cli.command.CliContext;
import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.text.ListTables;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.Deadline;
import io.baton.proto.v1.ListCoordinatorsRequest;
import io.baton.proto.v1.ListCoordinatorsResponse;
import io.baton.proto.v1.RemoveCoordinatorRequest;
import io.baton.proto.v1.RemoveCoordinatorResponse;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Adds one coordinator and removes another. Each step may be repeated, and so may the whole. */
@Command(
    name = "replace",
    footer = {"", "Without --timeout each step may take 2m."},
    description = {
      "Put a new coordinator in the place of an old one, which may be dead.",
      "The new one must run already, with a new id and an empty directory. It catches up without a"
          + " vote first."
    })
public final class CoordinatorReplaceCommand extends ClusterSubcommand {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration PAUSE = Duration.ofSeconds(1);

  @Parameters(index = "0", paramLabel = "OLD", description = "The id that is to go.")
  String old = "";

  @Parameters(index = "1", paramLabel = "NEW", description = "An id that was never used before.")
  String fresh = "";

  @Mixin NewCoordinatorOptions coordinator = new NewCoordinatorOptions();

  public CoordinatorReplaceCommand(CliContext context) {
    super(context);
  }

  @Override
  public Duration requestTimeout() {
    return context.timeoutOr(TIMEOUT);
  }

  @Override
  public ExitCode run(ClusterClient cluster) {
    if (old.equals(fresh)) {
      throw new CommandFailure(ExitCode.USAGE, "NEW: an id is never used again; choose another");
    }
    if (list(cluster).getCoordinatorsList().stream()
        .noneMatch(known -> known.getId().equals(old))) {
      throw new CommandFailure(
          ExitCode.NOT_FOUND,
          "there is no coordinator " + old + "; see what there is: baton coordinator list");
    }
    var unused = coordinator.add(context, cluster, fresh);
    awaitApplied(cluster);
    context.notice(fresh + " has caught up, and votes");
    RemoveCoordinatorResponse reply = remove(cluster);
    context.print(
        reply,
        reply.getCoordinatorsList(),
        display -> ListTables.coordinators(reply.getCoordinatorsList(), display));
    return ExitCode.OK;
  }

  private static ListCoordinatorsResponse list(ClusterClient cluster) {
    return cluster.read(
        false, stub -> stub.listCoordinators(ListCoordinatorsRequest.getDefaultInstance()));
  }

  /** It votes once it has the log, and could not lead before it has applied that. */
  private void awaitApplied(ClusterClient cluster) {
    long revision = list(cluster).getRevision();
    Deadline deadline = Deadline.in(requestTimeout());
    while (cluster.revisionAt(coordinator.api) < revision) {
      if (deadline.passed()) {
        throw new CommandFailure(
            ExitCode.OUTCOME_OPEN,
            fresh
                + " is in, but is behind or can't be reached from here; what is left: baton"
                + " coordinator remove "
                + old);
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  /** One that leads hands leadership on, and has the next leader asked. */
  private RemoveCoordinatorResponse remove(ClusterClient cluster) {
    RemoveCoordinatorRequest request =
        RemoveCoordinatorRequest.newBuilder()
            .setActor(context.actor(coordinator.reason))
            .setId(old)
            .build();
    Deadline deadline = Deadline.in(requestTimeout());
    while (true) {
      try {
        return cluster.once(stub -> stub.removeCoordinator(request));
      } catch (CommandFailure failure) {
        boolean passing =
            failure.code() == ExitCode.OUTCOME_OPEN
                || failure
                    .refusal()
                    .filter(refusal -> !refusal.field().equals("allow_shrink"))
                    .isPresent();
        if (!passing || deadline.passed()) {
          throw failure.adding(fresh + " is in; what is left: baton coordinator remove " + old);
        }
        LockSupport.parkNanos(PAUSE.toNanos());
      }
    }
  }
}
