package io.baton.cli.command.failover;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.rebalance.LoadUnit;
import io.baton.cli.rebalance.RebalancePlan;
import io.baton.cli.rebalance.RebalanceReport;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.PagedLister;
import io.baton.proto.v1.GetStatusResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code baton rebalance}, which carries out a {@link RebalancePlan} as switchovers. */
@Command(
    name = "rebalance",
    description = {
      "Even out the active roles of groups over their members or hosts.",
      "Members with the same ID in different groups count as one. Leases move in planned handovers,"
          + " one at a time, and never to a member that is less preferred or known to fail."
    },
    footer = {
      "",
      "The command stops at the first handover that fails, is forced, or is no longer allowed."
          + " It waits for the first successor on each host to settle, and lets the others settle"
          + " while it continues. --timeout limits the wait for each handover."
    })
public final class RebalanceCommand extends ClusterSubcommand {
  @Parameters(
      paramLabel = "GROUP",
      arity = "0..*",
      description = "Groups whose leases may move. Default: all groups.")
  List<String> groups = new ArrayList<>();

  @Option(
      names = "--by",
      paramLabel = "member|host",
      description =
          "Count the leases by member ID or by host. Use host if the members of one machine have"
              + " different IDs. Default: member.")
  LoadUnit by = LoadUnit.member;

  @Option(names = "--dry-run", description = "Show the plan without moving anything.")
  boolean dryRun;

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "Reason to record in the history. Default: rebalance.")
  String reason = "rebalance";

  @Override
  public ExitCode run(ClusterClient cluster) {
    GetStatusResponse status = new PagedLister(cluster, false).status();
    for (String name : groups) {
      if (status.getGroupsList().stream().noneMatch(group -> group.getName().equals(name))) {
        throw new CommandFailure(ExitCode.NOT_FOUND, "there is no group " + name);
      }
    }
    RebalancePlan plan = RebalancePlan.of(status, Set.copyOf(groups), by);
    RebalanceReport report = new RebalanceReport(plan, dryRun);
    try {
      if (!dryRun) {
        new RebalanceRun(context, cluster, reason, plan, report).execute();
      }
    } catch (CommandFailure failure) {
      report.setError(String.join("; ", failure.lines()));
      throw failure;
    } finally {
      context.printPlain(report::json, report::text);
    }
    return ExitCode.OK;
  }
}
