package io.baton.cli.command.access;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The parent of the {@code baton access} subcommands. */
@Command(
    name = "access",
    description = "Manage accounts and access control.",
    synopsisSubcommandLabel = "SUBCOMMAND",
    commandListHeading = "Subcommands:%n")
public final class AccessCommands implements Runnable {
  @CommandLine.Spec CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

  @Override
  public void run() {
    throw new CommandLine.ParameterException(
        spec.commandLine(), "missing subcommand: list, grant, token, revoke, enable or disable");
  }
}
