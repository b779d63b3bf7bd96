package io.baton.cli.command.cluster;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Holds the verbs about the cluster as a whole. */
@Command(
    name = "cluster",
    description = "Change the cluster as a whole.",
    synopsisSubcommandLabel = "VERB")
public final class ClusterCommands implements Runnable {
  @CommandLine.Spec CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

  @Override
  public void run() {
    throw new CommandLine.ParameterException(spec.commandLine(), "a verb is missing: raise-level");
  }
}
