package io.baton.cli.command.sidecar;

import io.baton.agent.internal.witness.WitnessMain;
import io.baton.operator.internal.CommandFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Implements {@code baton witness}. If there are no options, the launcher script bypasses the CLI
 * to save memory.
 */
@Command(
    name = "witness",
    description = {
      "Report crashes of the members on this machine, for a failover without waiting for the TTL.",
      "Run it in its own container or systemd unit, as the members' user or as root. It learns the"
          + " coordinators' addresses from the members, and needs no credentials. Requires Linux.",
      "The global options have no effect, except that they double the memory usage."
    })
public final class WitnessCommand implements Callable<Integer> {
  @Parameters(
      arity = "1..*",
      paramLabel = "DIRECTORY",
      description = "State directory of a member. It does not have to exist yet.")
  List<String> directories = new ArrayList<>();

  @Override
  public Integer call() throws InterruptedException {
    try {
      WitnessMain.watch(directories, System.err);
    } catch (IllegalArgumentException invalid) {
      throw CommandFailure.usage(String.valueOf(invalid.getMessage()));
    }
    return 0;
  }
}
