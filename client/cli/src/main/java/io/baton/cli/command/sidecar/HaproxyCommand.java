package io.baton.cli.command.sidecar;

import io.baton.balancers.HaproxyBalancer;
import io.baton.cli.command.Subcommand;
import io.baton.operator.internal.CommandFailure;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code baton lb haproxy}, which updates HAProxy through its runtime API. */
@Command(
    name = "haproxy",
    description = {
      "Keep a running HAProxy pointed at the active member.",
      "HAProxy is updated immediately, without waiting for its own health checks. Its server names"
          + " must match the group's member ids."
    })
public final class HaproxyCommand extends Subcommand implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = "GROUP", description = "Group name.")
  String group = "";

  @Option(
      names = "--socket",
      required = true,
      paramLabel = "PATH|HOST:PORT",
      description = "Address of HAProxy's runtime API: a \"stats socket\" with level admin.")
  String socket = "";

  @Option(
      names = "--backend",
      paramLabel = "NAME",
      description = "HAProxy backend or listen section to update. Default: the group name.")
  String backend = "";

  @Option(
      names = "--master-socket",
      paramLabel = "PATH|HOST:PORT",
      description =
          "Address of HAProxy's master CLI (haproxy -S). With it, a handover also closes the"
              + " connections from before a reload.")
  String masterSocket = "";

  @Mixin SidecarLoop loop = new SidecarLoop();

  @Override
  public Integer call() throws InterruptedException {
    try (HaproxyBalancer haproxy =
        new HaproxyBalancer(
            List.of(context.endpoints()),
            group,
            socket,
            masterSocket,
            backend.isEmpty() ? group : backend)) {
      loop.run(context, haproxy::problem, haproxy::isBroken);
    } catch (IllegalArgumentException invalid) {
      throw CommandFailure.usage(String.valueOf(invalid.getMessage()));
    }
    return 0;
  }
}
