package io.baton.cli.command.access;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Holds the verbs about accounts. */
@Command(name = "access", description = "Say who may do what.", synopsisSubcommandLabel = "VERB")
public final class AccessCommands implements Runnable {
  @CommandLine.Spec CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

  @Override
  public void run() {
    throw new CommandLine.ParameterException(
        spec.commandLine(), "a verb is missing: list, grant, revoke, enable or disable");
  }
}
