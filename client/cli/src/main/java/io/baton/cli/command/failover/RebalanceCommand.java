package io.baton.cli.command.failover;

import io.baton.cli.command.CliContext;
import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.InterruptNotice;
import io.baton.cli.rebalance.Move;
import io.baton.cli.rebalance.RebalancePlan;
import io.baton.cli.rebalance.RebalanceReport;
import io.baton.cli.rebalance.RebalanceReport.Outcome;
import io.baton.operator.ExitCode;
import io.baton.operator.Switchover;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.PagedLister;
import io.baton.operator.internal.handover.HandoverTracker;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.SwitchoverRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code baton rebalance}, which carries out a {@link RebalancePlan} as switchovers. */
@Command(
    name = "rebalance",
    description = {
      "Even out the active roles of groups over their members.",
      "Members with the same ID in different groups count as one. Leases move in planned handovers,"
          + " one at a time, and never to a member that is less preferred or known to fail."
    },
    footer = {
      "",
      "The command stops at the first handover that fails, is forced, or is no longer allowed."
          + " --timeout limits the wait for each handover."
    })
public final class RebalanceCommand extends ClusterSubcommand {
  @Parameters(
      paramLabel = "GROUP",
      arity = "0..*",
      description = "Groups whose leases may move. Default: all groups.")
  List<String> groups = new ArrayList<>();

  @Option(names = "--dry-run", description = "Show the plan without moving anything.")
  boolean dryRun;

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "Reason to record in the history. Default: rebalance.")
  String reason = "rebalance";

  public RebalanceCommand(CliContext context) {
    super(context);
  }

  @Override
  public ExitCode run(ClusterClient cluster) {
    GetStatusResponse status = new PagedLister(cluster, false).status();
    for (String name : groups) {
      if (status.getGroupsList().stream().noneMatch(group -> group.getName().equals(name))) {
        throw new CommandFailure(ExitCode.NOT_FOUND, "there is no group " + name);
      }
    }
    RebalancePlan plan = RebalancePlan.of(status, Set.copyOf(groups));
    RebalanceReport report = new RebalanceReport(plan, dryRun);
    try {
      if (!dryRun) {
        plan.moves().forEach(move -> execute(cluster, move, report));
      }
    } catch (CommandFailure failure) {
      report.setError(String.join("; ", failure.lines()));
      throw failure;
    } finally {
      context.printPlain(report::json, report::text);
    }
    return ExitCode.OK;
  }

  private void execute(ClusterClient cluster, Move move, RebalanceReport report) {
    SwitchoverRequest request =
        SwitchoverRequest.newBuilder()
            .setActor(context.actor(reason))
            .setGroup(move.group())
            .setSlot(move.slot())
            .setFrom(move.from())
            .setTo(move.to())
            .build();
    String label = HandoverTracker.slotLabel(request) + " from " + move.from() + " to " + move.to();
    Optional<String> obstacle =
        RebalancePlan.obstacle(new PagedLister(cluster, false).status(), move);
    if (obstacle.isPresent()) {
      throw new CommandFailure(
          ExitCode.PRECONDITION,
          "cannot move "
              + label
              + " any more: "
              + obstacle.get()
              + "; run the command again for a new plan");
    }
    printProgress("Moving " + label + ".");
    Switchover.Result result;
    try {
      result = await(request, context.operator(cluster).switchover(request));
    } catch (CommandFailure failure) {
      report.add(Outcome.ofFailure(failure.code()));
      throw failure;
    }
    printProgress(HandoverTracker.summary(request, result) + "\n");
    report.add(result.forcedStop().isPresent() ? Outcome.FORCED : Outcome.DONE);
    if (result.forcedStop().isPresent()) {
      throw new CommandFailure(
          ExitCode.FAILED,
          "stopped because the handover of "
              + label
              + " was forced: "
              + result.forcedStop().get().reason());
    }
  }

  private Switchover.Result await(SwitchoverRequest request, Switchover switchover) {
    Duration timeout = context.timeoutOr(Duration.ZERO);
    Consumer<Switchover.Step> steps = step -> printProgress(step.text());
    return InterruptNotice.during(
        context,
        List.of(
            "interrupted; only the current handover continues: "
                + HandoverTracker.watchCommand(request, switchover.response())),
        () ->
            timeout.isZero()
                ? switchover.awaitWhileHolderFinishes(
                    SwitchoverCommand.defaultTimeout(Duration.ZERO), steps)
                : switchover.await(timeout, steps));
  }

  private void printProgress(String text) {
    if (!context.isMachineReadable()) {
      context.printText(text);
    }
  }
}
