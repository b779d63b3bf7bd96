package io.baton.cli.command.sidecar;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Holds the verbs that tell others where the active is. */
@Command(name = "lb", description = "Keep a load balancer on whoever is active.")
public final class BalancerCommands implements Runnable {
  @CommandLine.Spec CommandLine.Model.CommandSpec spec = CommandLine.Model.CommandSpec.create();

  @Override
  public void run() {
    throw new CommandLine.ParameterException(spec.commandLine(), "a verb is missing");
  }
}
