package io.baton.cli.command.group;

import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import picocli.CommandLine.Option;

/** The base class of the subcommands that change one job or lock after a confirmation. */
abstract class ConfirmedJobOrLockCommand extends JobOrLockCommand {
  @Option(
      names = {"-y", "--yes"},
      description = "Do not prompt for confirmation.")
  boolean yes;

  /** Asks the question on a terminal, and fails with the given message unless the user agrees. */
  final void confirm(String question, String declined) {
    if (!yes && context.streams().interactive() && !context.streams().confirm(question)) {
      throw new CommandFailure(ExitCode.FAILED, declined);
    }
  }
}
