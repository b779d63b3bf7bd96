package io.baton.cli.command.group;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The parent of the {@code baton group} subcommands. */
@Command(
    name = "group",
    description = "List, create, describe, change or delete groups.",
    synopsisSubcommandLabel = "SUBCOMMAND",
    commandListHeading = "Subcommands:%n")
public final class GroupCommands implements Runnable {
  @CommandLine.Spec CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

  @Override
  public void run() {
    throw new CommandLine.ParameterException(
        spec.commandLine(),
        "missing subcommand: list, create, describe, set, edit, diff or delete");
  }
}
