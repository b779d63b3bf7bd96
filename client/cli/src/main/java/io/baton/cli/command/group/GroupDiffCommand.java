package io.baton.cli.command.group;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.output.ProgressLine;
import io.baton.cli.spec.GroupFile;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.GroupStore;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows what applying a group file would change. */
@Command(
    name = "diff",
    description = {
      "Compare a group file with the stored groups, including default values.",
      "Exits with 0 if there are no differences, and with 1 if there are."
    })
public final class GroupDiffCommand extends ClusterSubcommand {
  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      required = true,
      description = "Group file to compare, or - for standard input.")
  String file = "";

  @Override
  public ExitCode run(ClusterClient cluster) {
    List<GroupFile> files = SpecFiles.read(file, context.streams());
    GroupStore store = new GroupStore(cluster, context.actor(""));
    List<GroupChange> changes;
    try (ProgressLine progress =
        new ProgressLine(context.streams(), "groups compared", files.size())) {
      changes =
          GroupChange.plan(files, store, progress).stream()
              .filter(change -> !change.isEmpty())
              .toList();
    }
    if (context.isMachineReadable()) {
      ApplyReport report = new ApplyReport(context, true, files.size());
      changes.forEach(report::add);
      context.printPlain(report::json, display -> "");
    } else {
      for (GroupChange change : changes) {
        context.print("group " + change.name());
        change.diff().forEach(context::printText);
      }
    }
    changes.stream()
        .flatMap(change -> change.omissions().stream())
        .forEach(line -> context.notice("baton apply would refuse this: " + line));
    return changes.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
  }
}
