package io.baton.cli.command.failover;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.operator.ExitCode;
import io.baton.operator.Operator;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.DrainResponse;
import io.baton.proto.v1.GetStatusResponse;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements {@code baton undrain}, which ends a drain. */
@Command(
    name = "undrain",
    description = {
      "Allow a drained member, or the members of a drained host or zone, to become active again.",
      "%n  baton undrain GROUP MEMBER%n  baton undrain --host HOST%n  baton undrain --zone ZONE"
    })
public final class UndrainCommand extends ClusterSubcommand {
  @Mixin DrainTarget target = new DrainTarget();

  @Override
  public ExitCode run(ClusterClient cluster) {
    DrainRequest.Builder request = target.request(context);
    Operator operator = context.operator(cluster);
    GetStatusResponse before = operator.status();
    target.useDrainedHost(before, request, context);
    DrainResponse response = operator.undrain(request.build());
    Optional<String> remaining = target.stillDrained(before);
    context.print(response, () -> remaining.orElse(target.name() + " may be active again."));
    if (context.isMachineReadable()) {
      remaining.ifPresent(context::notice);
    }
    return ExitCode.OK;
  }
}
