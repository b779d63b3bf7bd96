package io.baton.cli.command.group;

import io.baton.cli.command.ParentCommand;
import picocli.CommandLine.Command;

/** The parent of the {@code baton group} subcommands. */
@Command(name = "group", description = "Create, describe, change or delete a group.")
public final class GroupCommands extends ParentCommand {
  public GroupCommands() {
    super(
        "missing subcommand: create, describe, set, edit, diff or delete (baton groups lists them)");
  }
}
