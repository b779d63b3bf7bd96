package io.baton.cli.command.group;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.operator.internal.EnumNames;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The base class of the subcommands that change one job or lock. */
abstract class JobOrLockCommand extends ClusterSubcommand {
  @Parameters(index = "0", paramLabel = "GROUP", description = "Group name.")
  String group = "";

  @Parameters(
      index = "1",
      paramLabel = "NAME",
      description = "Name of the job or lock within the group.")
  String name = "";

  @Option(names = "--reason", paramLabel = "TEXT", description = "Reason to record in the history.")
  String reason = "";

  /** Returns a phrase such as {@code job "report" of group batch}. */
  final String subject(String kind) {
    return EnumNames.printable(kind + " \"" + name + "\" of group " + group);
  }
}
