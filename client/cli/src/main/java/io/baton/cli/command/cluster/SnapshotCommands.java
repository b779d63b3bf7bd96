package io.baton.cli.command.cluster;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The parent of the {@code baton snapshot} subcommands. */
@Command(
    name = "snapshot",
    description = "Save, verify or restore a backup.",
    synopsisSubcommandLabel = "SUBCOMMAND",
    commandListHeading = "Subcommands:%n")
public final class SnapshotCommands implements Runnable {
  @CommandLine.Spec CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

  @Override
  public void run() {
    throw new CommandLine.ParameterException(
        spec.commandLine(), "missing subcommand: save, verify or restore");
  }
}
