package io.baton.cli.command.group;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.spec.SpecDiff;
import io.baton.cli.spec.SpecEdit;
import io.baton.operator.ExitCode;
import io.baton.operator.GroupAdmin;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.GroupStore;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.UpdateGroupRequest;
import io.baton.proto.v1.UpdateGroupResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Implements {@code baton group set}, which changes individual settings of a group's spec. The
 * change is stored only on the revision that it was made from, and is made again after a concurrent
 * one.
 */
@Command(
    name = "set",
    description = {
      "Change settings of a group, and show the difference.",
      "Other settings keep their values. For example: baton group set web failover=manual"
          + " checks.api.interval=5s members.web-1.priority=10"
    })
public final class GroupSetCommand extends ClusterSubcommand {
  private static final int MAX_ATTEMPTS = 10;

  @Parameters(index = "0", paramLabel = "NAME", description = "Group name.")
  String name = "";

  @Parameters(index = "1..*", paramLabel = "KEY=VALUE", description = SpecOptions.KEY_VALUE)
  List<String> assignments = new ArrayList<>();

  @Option(
      names = "--unset",
      paramLabel = "KEY",
      description = "Reset a setting to its default, or remove a check or member. Repeatable.")
  List<String> unset = new ArrayList<>();

  @Mixin SpecOptions spec = new SpecOptions();

  @Option(
      names = "--if-revision",
      paramLabel = "R",
      description = "Fail unless the group's spec is still at this revision.")
  long ifRevision;

  @Option(names = "--reason", paramLabel = "TEXT", description = "Reason to record in the history.")
  String reason = "";

  @Override
  public ExitCode run(ClusterClient cluster) {
    if (assignments.isEmpty() && unset.isEmpty() && spec.assignments().isEmpty()) {
      throw CommandFailure.usage(
          "nothing to set; for example: baton group set " + name + " ttl=8s");
    }
    GroupAdmin groups = context.operator(cluster).groups();
    for (int attempt = 1; ; attempt++) {
      Group before = groups.get(name);
      try {
        print(before.getSpec(), groups.update(request(before)));
        return ExitCode.OK;
      } catch (CommandFailure failure) {
        boolean lostRace =
            failure.refusal().filter(r -> r.field().equals("if_revision")).isPresent();
        if (!lostRace || ifRevision != 0 || attempt == MAX_ATTEMPTS) {
          throw SpecEdit.explain(failure);
        }
      }
    }
  }

  private UpdateGroupRequest request(Group before) {
    SpecEdit edit = new SpecEdit(before.getSpec());
    unset.forEach(edit::unset);
    spec.assignments().forEach(edit::set);
    assignments.forEach(edit::set);
    return edit.toUpdate()
        .setActor(context.actor(reason))
        .setName(name)
        .setClientLevel(GroupStore.CLIENT_LEVEL)
        .setIfRevision(ifRevision == 0 ? before.getSpecRevision() : ifRevision)
        .build();
  }

  private void print(GroupSpec before, UpdateGroupResponse response) {
    GroupSpec after = response.getGroup().getSpec();
    context.print(
        response,
        () ->
            "group "
                + name
                + (before.equals(after) ? ": unchanged" : ": changed")
                + SpecDiff.between(before, after).stream()
                    .map(line -> "\n  " + line)
                    .collect(Collectors.joining()));
    if (after.getTtlMillis() < before.getTtlMillis()) {
      context.notice(
          "no lease expires under the new TTL until the old TTL ("
              + TimeFormats.setting(before.getTtlMillis())
              + ") has passed");
    }
    context.printWarnings(response.getGroup());
  }
}
