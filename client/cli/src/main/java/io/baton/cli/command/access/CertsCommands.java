package io.baton.cli.command.access;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The parent of the {@code baton certs} subcommands. */
@Command(
    name = "certs",
    description = "Create a private certificate authority and issue certificates.",
    synopsisSubcommandLabel = "SUBCOMMAND",
    commandListHeading = "Subcommands:%n")
public final class CertsCommands implements Runnable {
  @CommandLine.Spec CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

  @Override
  public void run() {
    throw new CommandLine.ParameterException(
        spec.commandLine(), "missing subcommand: init, issue or renew");
  }
}
