package io.baton.cli.command.group;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.InterruptNotice;
import io.baton.cli.output.ProgressLine;
import io.baton.cli.spec.GroupFile;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.GroupStore;
import io.baton.operator.internal.handover.HostCheck;
import io.baton.proto.v1.ErrorDetail;
import io.baton.proto.v1.GroupToApply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Implements {@code baton apply}, which creates and updates groups from a file. */
@Command(
    name = "apply",
    description = {
      "Create or update groups from a YAML file.",
      "The file has one YAML document per group. Omitted keys are set to their defaults, but a"
          + " file that would weaken a setting that way is refused. If the file contains an error, nothing is applied."
    })
public final class ApplyCommand extends ClusterSubcommand {
  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      required = true,
      description = "Group file to apply, or - for standard input.")
  String file = "";

  @Option(names = "--dry-run", description = "Show what would change, without changing anything.")
  boolean dryRun;

  @Option(names = "--reason", paramLabel = "TEXT", description = "Reason to record in the history.")
  String reason = "";

  @Override
  public ExitCode run(ClusterClient cluster) {
    List<GroupFile> files = SpecFiles.read(file, context.streams());
    GroupStore store = new GroupStore(cluster, context.actor(reason));
    List<GroupChange> planned;
    try (ProgressLine progress =
        new ProgressLine(context.streams(), "groups checked", files.size())) {
      planned = GroupChange.plan(files, store, progress);
    }
    List<String> omissions = planned.stream().flatMap(each -> each.omissions().stream()).toList();
    if (!omissions.isEmpty()) {
      throw new CommandFailure(ExitCode.PRECONDITION, omissions).withSuffix("nothing was changed");
    }
    ApplyReport report = new ApplyReport(context, dryRun, files.size());
    if (dryRun) {
      planned.forEach(report::add);
      report.print();
      return ExitCode.OK;
    }
    return InterruptNotice.during(
        context,
        List.of("interrupted; the file may be partly applied. Apply it again to finish"),
        () -> store(planned, store, report));
  }

  private ExitCode store(List<GroupChange> planned, GroupStore store, ApplyReport report) {
    List<GroupChange> changes = planned.stream().filter(change -> !change.isEmpty()).toList();
    Map<String, GroupChange> done = new HashMap<>();
    planned.stream().filter(GroupChange::isEmpty).forEach(same -> done.put(same.name(), same));
    List<GroupToApply> wanted =
        changes.stream().map(c -> c.toRequest(c.result().getSpecRevision())).toList();
    List<ErrorDetail> details = new ArrayList<>();
    List<String> rejections = new ArrayList<>();
    int[] known = {0};
    try (ProgressLine progress =
        new ProgressLine(context.streams(), "groups stored", changes.size())) {
      store.apply(
          wanted,
          GroupStore.Mode.STORE,
          (group, result) -> {
            GroupChange change = changes.get(known[0]++);
            progress.step();
            if (result.hasRefusal()) {
              details.add(result.getRefusal());
              rejections.add(
                  change.file().formatRejection(result.getRefusal()) + "; it was not applied");
            } else {
              done.put(change.name(), change.withStoredResult(result));
            }
          });
    } catch (CommandFailure failure) {
      addInOrder(planned, done, report);
      report.print();
      throw failure.withSuffix("not confirmed as applied: " + names(changes, known[0]));
    }
    addInOrder(planned, done, report);
    report.print();
    if (!rejections.isEmpty()) {
      throw new CommandFailure(GroupStore.exitCode(details.get(0)), rejections);
    }
    return ExitCode.OK;
  }

  /** Adds the completed changes to the report, in the order of the file. */
  private static void addInOrder(
      List<GroupChange> planned, Map<String, GroupChange> done, ApplyReport report) {
    for (GroupChange change : planned) {
      GroupChange known = done.get(change.name());
      if (known != null) {
        report.add(known);
      }
    }
  }

  private static String names(List<GroupChange> changes, int from) {
    return HostCheck.abbreviate(changes.stream().skip(from).map(GroupChange::name).toList());
  }
}
