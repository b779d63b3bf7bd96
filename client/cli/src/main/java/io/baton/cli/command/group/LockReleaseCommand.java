package io.baton.cli.command.group;

import io.baton.cli.command.CliContext;
import io.baton.cli.command.ClusterSubcommand;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.EnumNames;
import io.baton.proto.v1.ReleaseLockRequest;
import io.baton.proto.v1.ReleaseLockResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code baton locks release}, which takes a lock from its holders. */
@Command(
    name = "release",
    description = {
      "Take a lock from its holders, and end its minimum hold time.",
      "The lock is not granted again until the holders' deadlines have passed."
    })
public final class LockReleaseCommand extends ClusterSubcommand {
  @Parameters(index = "0", paramLabel = "GROUP", description = "Group name.")
  String group = "";

  @Parameters(index = "1", paramLabel = "NAME", description = "Lock name.")
  String name = "";

  @Option(
      names = {"-y", "--yes"},
      description = "Do not prompt for confirmation.")
  boolean yes;

  @Option(names = "--reason", paramLabel = "TEXT", description = "Reason to record in the history.")
  String reason = "";

  public LockReleaseCommand(CliContext context) {
    super(context);
  }

  @Override
  public ExitCode run(ClusterClient cluster) {
    String subject = EnumNames.printable("lock " + name + " of group " + group);
    String question = "Release " + subject + "? Its holders must stop their work.";
    if (!yes && context.streams().interactive() && !context.streams().confirm(question)) {
      throw new CommandFailure(ExitCode.FAILED, "nothing was released");
    }
    ReleaseLockRequest request =
        ReleaseLockRequest.newBuilder()
            .setActor(context.actor(reason))
            .setGroup(group)
            .setName(name)
            .build();
    ReleaseLockResponse response = context.operator(cluster).groups().releaseLock(request);
    context.print(
        response,
        () ->
            "Released "
                + subject
                + ". It can be granted again once its holders' deadlines have passed.");
    return ExitCode.OK;
  }
}
