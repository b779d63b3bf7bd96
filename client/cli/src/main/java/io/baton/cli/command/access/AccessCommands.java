package io.baton.cli.command.access;

import io.baton.cli.command.ParentCommand;
import picocli.CommandLine.Command;

/** The parent of the {@code baton access} subcommands. */
@Command(name = "access", description = "Manage accounts and access control.")
public final class AccessCommands extends ParentCommand {
  public AccessCommands() {
    super("missing subcommand: list, grant, token, revoke, propose, enable or disable");
  }
}
