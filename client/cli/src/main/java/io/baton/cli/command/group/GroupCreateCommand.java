package io.baton.cli.command.group;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.spec.SpecEdit;
import io.baton.cli.text.GroupText;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.CreateGroupResponse;
import io.baton.proto.v1.GroupSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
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
      index = "0",
      paramLabel = "NAME",
      description = "Group name, consisting of a-z, 0-9, '.', '_' and '-'.")
  String name = "";

  @Parameters(index = "1..*", paramLabel = "KEY=VALUE", description = SpecOptions.KEY_VALUE)
  List<String> assignments = new ArrayList<>();

  @Mixin ModeOptions mode = new ModeOptions();

  @Mixin SpecOptions spec = new SpecOptions();

  @Option(names = "--reason", paramLabel = "TEXT", description = "Reason to record in the history.")
  String reason = "";

  @Override
  public ExitCode run(ClusterClient cluster) {
    SpecEdit edit = new SpecEdit(GroupSpec.getDefaultInstance());
    Stream.of(mode.assignments(), spec.assignments(), assignments)
        .flatMap(List::stream)
        .forEach(edit::set);
    CreateGroupRequest request =
        CreateGroupRequest.newBuilder()
            .setActor(context.actor(reason))
            .setName(name)
            .setSpec(edit.spec())
            .build();
    CreateGroupResponse response;
    try {
      response = context.operator(cluster).groups().create(request);
    } catch (CommandFailure failure) {
      throw SpecEdit.explain(failure);
    }
    context.print(response, () -> GroupText.created(response.getGroup()));
    context.printWarnings(response.getGroup());
    return ExitCode.OK;
  }
}
