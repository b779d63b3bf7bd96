package io.baton.cli.command.inspect;

import io.baton.cli.command.CliContext;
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

/** Events as they happen, or a group's picture and what changes in it, until interrupted. */
@Command(
    name = "watch",
    description = {
      "Print events as they happen, each once and in order, until interrupted.",
      "With --snapshot: who is active in a group and which members it has, then what changes in it."
    })
public final class WatchCommand extends ClusterSubcommand {
  @Parameters(arity = "0..1", paramLabel = "GROUP", description = "Only of this group.")
  String group = "";

  @Option(
      names = "--from-revision",
      paramLabel = "R",
      description = "Begin with the event at this revision; otherwise with the next that happens.")
  long fromRevision;

  @Option(
      names = "--snapshot",
      description = {
        "The group's slots and members instead of events: as they are, then as they change.",
        "-o json prints the coordinator's messages, one a line, a bookmark each second included."
      })
  boolean snapshot;

  public WatchCommand(CliContext context) {
    super(context);
  }

  @Override
  public ExitCode run(ClusterClient cluster) {
    if (snapshot) {
      check();
    }
    if (!group.isEmpty() && cluster.lacksGroup(group)) {
      context.notice("there is no group " + group + " now; waits for one of that name");
    }
    if (snapshot) {
      cluster.picture().follow(0, group, this::print);
      return ExitCode.OK;
    }
    context.operator(cluster).watch(group, fromRevision, this::print);
    return ExitCode.OK;
  }

  /** False when nobody reads any more. */
  private boolean print(Event event) {
    context.printNext(event, display -> EventLine.of(event, display));
    return !context.shell().out().checkError();
  }

  private void check() {
    if (group.isEmpty()) {
      throw new CommandFailure(ExitCode.USAGE, "--snapshot: name the GROUP");
    }
    if (fromRevision != 0) {
      throw new CommandFailure(
          ExitCode.USAGE, "--snapshot: begins with what is there; omit --from-revision");
    }
  }

  private boolean print(WatchGroupResponse message) {
    context.printNext(message, display -> String.join("\n", GroupViewLines.of(group, message)));
    return !context.shell().out().checkError();
  }
}
