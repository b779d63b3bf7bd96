package io.baton.cli.command.cluster;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The parent of the {@code baton cluster} subcommands. */
@Command(
    name = "cluster",
    description = "Manage the cluster's feature level.",
    synopsisSubcommandLabel = "SUBCOMMAND",
    commandListHeading = "Subcommands:%n")
public final class ClusterCommands implements Runnable {
  @CommandLine.Spec CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

  @Override
  public void run() {
    throw new CommandLine.ParameterException(spec.commandLine(), "missing subcommand: raise-level");
  }
}
