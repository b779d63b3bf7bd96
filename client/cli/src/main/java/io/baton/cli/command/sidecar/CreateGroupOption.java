package io.baton.cli.command.sidecar;

import io.baton.agent.AgentBuilder;
import io.baton.cli.command.CliContext;
import io.baton.cli.command.group.SpecFiles;
import io.baton.cli.spec.GroupFile;
import io.baton.cli.spec.SpecSettings;
import io.baton.operator.internal.CommandFailure;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --create-group} option of the subcommands that join a group. */
final class CreateGroupOption {
  @Option(
      names = "--create-group",
      paramLabel = "FILE",
      description =
          "If the group does not exist, create it as this group file defines it. An existing group"
              + " is never changed.")
  @Nullable String file;

  /** Adds the group's settings to the builder, if the option is given. */
  AgentBuilder applyTo(AgentBuilder builder, CliContext context, String group) {
    if (file == null) {
      return builder;
    }
    List<GroupFile> defined = SpecFiles.read(file, context.streams());
    for (GroupFile each : defined) {
      if (each.name().equals(group)) {
        return builder.createGroup(SpecSettings.of(each.spec()));
      }
    }
    throw CommandFailure.usage("--create-group: " + file + " does not define the group " + group);
  }
}
