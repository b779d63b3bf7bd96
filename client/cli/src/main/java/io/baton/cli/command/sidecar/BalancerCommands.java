package io.baton.cli.command.sidecar;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The parent of the {@code baton lb} subcommands. */
@Command(
    name = "lb",
    description = "Keep a load balancer pointed at the active member.",
    synopsisSubcommandLabel = "SUBCOMMAND",
    commandListHeading = "Subcommands:%n")
public final class BalancerCommands implements Runnable {
  @CommandLine.Spec CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

  @Override
  public void run() {
    throw new CommandLine.ParameterException(spec.commandLine(), "missing subcommand");
  }
}
