package io.baton.cli.command.cluster;

import io.baton.cli.command.ParentCommand;
import picocli.CommandLine.Command;

/** The parent of the {@code baton cluster} subcommands. */
@Command(name = "cluster", description = "Bootstrap a cluster, or raise its feature level.")
public final class ClusterCommands extends ParentCommand {
  public ClusterCommands() {
    super("missing subcommand: bootstrap or raise-level");
  }
}
