package io.baton.cli.command.bundle;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The parent of the {@code baton bundle} subcommands. */
@Command(
    name = "bundle",
    description = "Write the bundles that set up a secured cluster or a service.",
    synopsisSubcommandLabel = "SUBCOMMAND",
    commandListHeading = "Subcommands:%n")
public final class BundleCommands implements Runnable {
  @CommandLine.Spec CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

  @Override
  public void run() {
    throw new CommandLine.ParameterException(
        spec.commandLine(), "missing subcommand: cluster, service or coordinator");
  }
}
