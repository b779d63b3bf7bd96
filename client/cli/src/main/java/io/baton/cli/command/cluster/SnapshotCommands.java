package io.baton.cli.command.cluster;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Holds the verbs about backups. */
@Command(
    name = "snapshot",
    description = "Save, verify or restore a backup.",
    synopsisSubcommandLabel = "VERB")
public final class SnapshotCommands implements Runnable {
  @CommandLine.Spec CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

  @Override
  public void run() {
    throw new CommandLine.ParameterException(
        spec.commandLine(), "a verb is missing: save, verify or restore");
  }
}
