package io.baton.cli.command.access;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Holds the verbs about certificates. */
@Command(
    name = "certs",
    description = "Make a private certificate authority, and certificates.",
    synopsisSubcommandLabel = "VERB")
public final class CertsCommands implements Runnable {
  @CommandLine.Spec CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

  @Override
  public void run() {
    throw new CommandLine.ParameterException(
        spec.commandLine(), "a verb is missing: init or issue");
  }
}
