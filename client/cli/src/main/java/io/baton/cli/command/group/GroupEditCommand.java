package io.baton.cli.command.group;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.output.ProgressLine;
import io.baton.cli.spec.GroupFile;
import io.baton.cli.spec.SpecText;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.GroupStore;
import io.baton.proto.v1.AppliedGroup;
import io.baton.proto.v1.Group;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code baton group edit}. */
@Command(
    name = "edit",
    description = {
      "Edit a group in an editor ($VISUAL, $EDITOR or vi).",
      "The edit is rejected if the group was changed in the meantime."
    })
public final class GroupEditCommand extends ClusterSubcommand {
  @Parameters(paramLabel = "NAME", description = "Group name.")
  String name = "";

  @Option(names = "--reason", paramLabel = "TEXT", description = "Reason to record in the history.")
  String reason = "";

  @Override
  public ExitCode run(ClusterClient cluster) {
    GroupStore store = new GroupStore(cluster, context.actor(reason));
    Group current =
        store
            .find(name)
            .orElseThrow(() -> new CommandFailure(ExitCode.NOT_FOUND, "there is no group " + name));
    String original = SpecText.of(name, current.getSpec());
    String text = original;
    try (ExternalEditor editor = ExternalEditor.open(context.streams().environment())) {
      while (true) {
        text = editor.edit(text);
        if (text.equals(original)) {
          context.notice("nothing was changed");
          return ExitCode.OK;
        }
        try {
          return store(text, current, store);
        } catch (CommandFailure failure) {
          if (!shouldEditAgain(failure)) {
            context.notice("your edits were saved in " + editor.keep());
            throw failure;
          }
        }
      }
    }
  }

  /**
   * Prompts the user to edit again if the text is invalid. Other failures, such as a concurrent
   * change, cannot be fixed in the editor.
   */
  private boolean shouldEditAgain(CommandFailure failure) {
    if (failure.code() != ExitCode.USAGE || !context.streams().interactive()) {
      return false;
    }
    failure.lines().forEach(context::notice);
    return context.streams().confirm("edit again?");
  }

  private ExitCode store(String text, Group current, GroupStore store) {
    List<GroupFile> files = SpecFiles.parse(name, text, context.streams());
    if (files.size() != 1 || !files.get(0).name().equals(name)) {
      throw CommandFailure.usage(
          "the file must contain exactly one group, and its name cannot be changed");
    }
    GroupChange planned =
        GroupChange.plan(files, store, new ProgressLine(context.streams(), "", 1)).get(0);
    ApplyReport report = new ApplyReport(context, false, 1);
    if (planned.isEmpty()) {
      report.add(planned);
    } else {
      store.apply(
          List.of(planned.toRequest(current.getSpecRevision())),
          GroupStore.Mode.STORE,
          (group, result) -> report.add(stored(planned, result)));
    }
    report.print();
    return ExitCode.OK;
  }

  private static GroupChange stored(GroupChange planned, AppliedGroup result) {
    if (result.hasRefusal()) {
      throw new CommandFailure(
          GroupStore.exitCode(result.getRefusal()),
          planned.file().formatRejection(result.getRefusal()));
    }
    return planned.withStoredResult(result);
  }
}
