package io.baton.cli.command.group;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.text.GroupText;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.CreateGroupResponse;
import io.baton.proto.v1.GroupSpec;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates a group. Members cannot join a group before it exists. */
@Command(
    name = "create",
    description = "Create a group. Omitted settings are set to their defaults.")
public final class GroupCreateCommand extends ClusterSubcommand {
  @Parameters(
      paramLabel = "NAME",
      description = "Group name, consisting of a-z, 0-9, '.', '_' and '-'.")
  String name = "";

  @Mixin ModeOptions mode = new ModeOptions();

  @Mixin SpecOptions spec = new SpecOptions();

  @Option(names = "--reason", paramLabel = "TEXT", description = "Reason to record in the history.")
  String reason = "";

  @Override
  public ExitCode run(ClusterClient cluster) {
    GroupSpec wanted = mode.applyTo(spec.spec());
    CreateGroupRequest request =
        CreateGroupRequest.newBuilder()
            .setActor(context.actor(reason))
            .setName(name)
            .setSpec(wanted)
            .build();
    CreateGroupResponse response = context.operator(cluster).groups().create(request);
    context.print(
        response,
        () ->
            context.streams().terminal().stdoutIsTerminal()
                ? GroupText.created(response.getGroup())
                : GroupText.describe(response.getGroup(), cluster.electionMaxMillis())
                        .stripTrailing()
                    + "\n\nCreated group %s with the settings above.".formatted(name));
    context.printWarnings(response.getGroup());
    return ExitCode.OK;
  }
}
