package io.baton.cli.command.group;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.text.GroupText;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Preference;
import io.baton.proto.v1.UpdateGroupRequest;
import io.baton.proto.v1.UpdateGroupResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code baton group set}, which changes individual settings of a group's spec. */
@Command(
    name = "set",
    description = "Change settings of a group. Omitted settings keep their values.")
public final class GroupSetCommand extends ClusterSubcommand {
  @Parameters(paramLabel = "NAME", description = "Group name.")
  String name = "";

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
    GroupSpec wanted = spec.spec();
    if (wanted.equals(GroupSpec.getDefaultInstance())) {
      throw CommandFailure.usage(
          "nothing to set; specify --ttl, --promote-deadline, --demote-deadline or"
              + " another setting; see: baton group set --help");
    }
    UpdateGroupRequest.Builder request =
        UpdateGroupRequest.newBuilder()
            .setActor(context.actor(reason))
            .setName(name)
            .setSpec(wanted)
            .setIfRevision(ifRevision);
    if (wanted.hasPreference()) {
      // The coordinators replace the preference as a whole, with its zones and members.
      Group current = context.operator(cluster).groups().get(name);
      Preference.Builder preference = current.getSpec().getPreference().toBuilder();
      request.getSpecBuilder().setPreference(preference.mergeFrom(wanted.getPreference()));
      request.setIfRevision(ifRevision == 0 ? current.getSpecRevision() : ifRevision);
    }
    long oldTtlMillis = wanted.getTtlMillis() == 0 ? 0 : ttlMillis(cluster);
    UpdateGroupResponse response = context.operator(cluster).groups().update(request.build());
    context.print(
        response, () -> GroupText.describe(response.getGroup(), cluster.electionMaxMillis()));
    if (wanted.getTtlMillis() < oldTtlMillis) {
      context.notice(
          "no lease expires under the new TTL until the old TTL ("
              + TimeFormats.setting(oldTtlMillis)
              + ") has passed");
    }
    context.printWarnings(response.getGroup());
    return ExitCode.OK;
  }

  private long ttlMillis(ClusterClient cluster) {
    return context.operator(cluster).groups().get(name).getSpec().getTtlMillis();
  }
}
