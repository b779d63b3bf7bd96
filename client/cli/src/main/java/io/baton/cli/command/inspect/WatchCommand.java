package io.baton.cli.command.inspect;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.text.EventLine;
import io.baton.cli.text.GroupViewLines;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.WatchGroupResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Implements {@code baton watch}, which streams events, or a group's view and its changes, until
 * interrupted.
 */
@Command(
    name = "watch",
    description = {
      "Print events as they happen, each once and in order, until interrupted.",
      "With --snapshot, print a group's active members and member list, followed by changes to"
          + " them."
    })
public final class WatchCommand extends ClusterSubcommand {
  @Parameters(arity = "0..1", paramLabel = "GROUP", description = "Watch only this group.")
  String group = "";

  @Option(
      names = "--from-revision",
      paramLabel = "R",
      description = "Start with the event at this revision. Default: the next new event.")
  long fromRevision;

  @Option(
      names = "--snapshot",
      description = {
        "Instead of events, print the group's current slots and members, then each change.",
        "With -o json, print the coordinator's messages, one per line, including a bookmark every"
            + " second."
      })
  boolean snapshot;

  @Override
  public ExitCode run(ClusterClient cluster) {
    if (snapshot) {
      validateSnapshotOptions();
    }
    if (!group.isEmpty() && cluster.isGroupMissing(group)) {
      context.notice(
          "there is no group \"" + group + "\" at present; waiting for it to be created");
    }
    if (snapshot) {
      context.operator(cluster).groups().watch(group, this::print);
      return ExitCode.OK;
    }
    context.operator(cluster).watch(group, fromRevision, this::print);
    return ExitCode.OK;
  }

  /** Prints the event. Returns false if standard output has been closed. */
  private boolean print(Event event) {
    context.printNext(event, display -> EventLine.of(event, display));
    return !context.streams().out().checkError();
  }

  private void validateSnapshotOptions() {
    if (group.isEmpty()) {
      throw CommandFailure.usage("--snapshot requires GROUP");
    }
    if (fromRevision != 0) {
      throw CommandFailure.usage("--snapshot cannot be combined with --from-revision");
    }
  }

  private boolean print(WatchGroupResponse message) {
    context.printNext(message, display -> String.join("\n", GroupViewLines.of(group, message)));
    return !context.streams().out().checkError();
  }
}
