package io.baton.cli.command.group;

import io.baton.cli.command.CliContext;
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

/** Changes a group in an editor. */
@Command(
    name = "edit",
    description = {
      "Change a group in an editor ($VISUAL, $EDITOR or vi).",
      "It is stored only if nobody has changed the group meanwhile."
    })
public final class GroupEditCommand extends ClusterSubcommand {
  @Parameters(paramLabel = "NAME", description = "The group.")
  String name = "";

  @Option(names = "--reason", paramLabel = "TEXT", description = "Kept in the history.")
  String reason = "";

  public GroupEditCommand(CliContext context) {
    super(context);
  }

  @Override
  public ExitCode run(ClusterClient cluster) {
    GroupStore store = new GroupStore(cluster, context.actor(reason));
    Group present =
        store
            .find(name)
            .orElseThrow(() -> new CommandFailure(ExitCode.NOT_FOUND, "there is no group " + name));
    String original = SpecText.of(name, present.getSpec());
    String text = original;
    try (ExternalEditor editor = ExternalEditor.open(context.shell().environment())) {
      while (true) {
        text = editor.edit(text);
        if (text.equals(original)) {
          context.notice("nothing was changed");
          return ExitCode.OK;
        }
        try {
          return store(text, present, store);
        } catch (CommandFailure failure) {
          if (!isToBeEditedAgain(failure)) {
            context.notice("your text is kept in " + editor.keep());
            throw failure;
          }
        }
      }
    }
  }

  /** Only a mistake in the text can be mended there; not that somebody else was faster. */
  private boolean isToBeEditedAgain(CommandFailure failure) {
    if (failure.code() != ExitCode.USAGE || !context.shell().interactive()) {
      return false;
    }
    failure.lines().forEach(context::notice);
    return context.shell().confirmed("edit again?");
  }

  private ExitCode store(String text, Group present, GroupStore store) {
    List<GroupFile> files = SpecFiles.parse(name, text, context.shell().environment());
    if (files.size() != 1 || !files.get(0).name().equals(name)) {
      throw new CommandFailure(ExitCode.USAGE, "a group can't be renamed, nor become two");
    }
    GroupChange planned =
        GroupChange.plan(files, store, new ProgressLine(context.shell(), "", 1)).get(0);
    ApplyReport report = new ApplyReport(context, store, false, 1);
    if (planned.isEmpty()) {
      report.add(planned);
    } else {
      store.apply(
          List.of(planned.wanted(present.getSpecRevision())),
          GroupStore.Mode.STORE,
          (group, result) -> report.add(stored(planned, result)));
    }
    report.print();
    return ExitCode.OK;
  }

  private static GroupChange stored(GroupChange planned, AppliedGroup result) {
    if (result.hasRefusal()) {
      throw new CommandFailure(
          GroupStore.code(result.getRefusal()), planned.file().refused(result.getRefusal()));
    }
    return planned.stored(result);
  }
}
