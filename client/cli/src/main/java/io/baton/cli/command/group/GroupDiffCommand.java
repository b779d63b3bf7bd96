package io.baton.cli.command.group;

import io.baton.cli.command.CliContext;
import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.output.OutputFormat;
import io.baton.cli.output.ProgressLine;
import io.baton.cli.spec.GroupFile;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.GroupStore;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** What a file would change. */
@Command(
    name = "diff",
    description = {
      "Compare the groups of a file with what the cluster stores, defaults included.",
      "Exits 0 where nothing differs and 1 where something does."
    })
public final class GroupDiffCommand extends ClusterSubcommand {
  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      required = true,
      description = "The file; - is standard input.")
  String file = "";

  public GroupDiffCommand(CliContext context) {
    super(context);
  }

  @Override
  public ExitCode run(ClusterClient cluster) {
    List<GroupFile> files = SpecFiles.read(file, context.shell());
    GroupStore store = new GroupStore(cluster, context.actor(""));
    List<GroupChange> changes;
    try (ProgressLine progress =
        new ProgressLine(context.shell(), "groups compared", files.size())) {
      changes =
          GroupChange.plan(files, store, progress).stream()
              .filter(change -> !change.isEmpty())
              .toList();
    }
    // The first release had no JSON here: its readers get the text that they know.
    if (context.json() && context.format() != OutputFormat.json) {
      ApplyReport report = new ApplyReport(context, store, true, files.size());
      changes.forEach(report::add);
      report.printPlain();
    } else {
      for (GroupChange change : changes) {
        context.print("group " + change.name());
        change.diff().forEach(context::tell);
      }
    }
    return changes.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
  }
}
