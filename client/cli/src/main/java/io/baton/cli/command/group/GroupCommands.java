package io.baton.cli.command.group;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Holds the verbs about one group. */
@Command(
    name = "group",
    description = "List, create, describe, change or delete groups.",
    synopsisSubcommandLabel = "VERB")
public final class GroupCommands implements Runnable {
  @CommandLine.Spec CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

  @Override
  public void run() {
    throw new CommandLine.ParameterException(
        spec.commandLine(), "a verb is missing: list, create, describe, set, edit, diff or delete");
  }
}
