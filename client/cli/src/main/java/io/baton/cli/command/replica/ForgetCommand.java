package io.baton.cli.command.replica;

import com.google.gson.JsonObject;
import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.DryRunOption;
import io.baton.cli.output.PlainJson;
import io.baton.cli.text.ForgottenText;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.ForgetAbsentRequest;
import io.baton.proto.v1.ForgetAbsentResponse;
import io.baton.proto.v1.ForgetReplicaRequest;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code baton forget}, which deletes what the cluster keeps for absent names. */
@Command(
    name = "forget",
    description = {
      "Forget the copy of a member that has left, or all absent names.",
      "%n  baton forget GROUP MEMBER%n  baton forget --absent [GROUP]%n",
      "After a copy is forgotten, the primary stops retaining its log for the member. The group needs a running primary, and the member must be out of the in-sync set."
    })
public final class ForgetCommand extends ClusterSubcommand {
  @Parameters(index = "0", arity = "0..1", paramLabel = "GROUP", description = "Group name.")
  String group = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "MEMBER",
      description = "The absent member.")
  String member = "";

  @Option(
      names = "--absent",
      description =
          "Forget the drains of absent members, hosts and zones, former members, expired copies and retired jobs. A name that returns is then no longer drained.")
  boolean absent;

  @Option(
      names = "--for-at-least",
      paramLabel = "DURATION",
      description =
          "With --absent, select only names that have been absent for this long, counted in whole hours.")
  Duration minAbsence = Duration.ZERO;

  @Mixin DryRunOption dryRun = new DryRunOption();

  @Option(names = "--reason", paramLabel = "TEXT", description = "Reason to record in the history.")
  String reason = "";

  @Override
  public ExitCode run(ClusterClient cluster) {
    if (absent ? !member.isEmpty() : member.isEmpty()) {
      throw CommandFailure.usage("specify either GROUP and MEMBER, or --absent");
    }
    if (!absent && (dryRun.isEnabled() || !minAbsence.isZero())) {
      throw CommandFailure.usage("--dry-run and --for-at-least require --absent");
    }
    return absent ? forgetAbsent(cluster) : forgetCopy(cluster);
  }

  private ExitCode forgetAbsent(ClusterClient cluster) {
    ForgetAbsentResponse response =
        context
            .operator(cluster)
            .forgetAbsent(
                ForgetAbsentRequest.newBuilder()
                    .setActor(context.actor(reason))
                    .setGroup(group)
                    .setMinAbsentMillis(minAbsence.toMillis())
                    .setDryRun(dryRun.isEnabled())
                    .build());
    context.printPlain(
        () -> {
          JsonObject json = PlainJson.of(response);
          json.addProperty("dryRun", dryRun.isEnabled());
          return json;
        },
        display -> ForgottenText.of(response, dryRun.isEnabled(), display));
    return ExitCode.OK;
  }

  private ExitCode forgetCopy(ClusterClient cluster) {
    ForgetReplicaRequest request =
        ForgetReplicaRequest.newBuilder()
            .setActor(context.actor(reason))
            .setGroup(group)
            .setMember(member)
            .build();
    context.print(
        context.operator(cluster).replicas().forget(request),
        () ->
            "Group %s has forgotten the copy of %s. If the member returns, it may have to copy the data again."
                .formatted(group, member));
    return ExitCode.OK;
  }
}
