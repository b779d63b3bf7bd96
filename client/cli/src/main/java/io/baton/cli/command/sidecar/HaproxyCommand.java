package io.baton.cli.command.sidecar;

import io.baton.balancers.HaproxyBalancer;
import io.baton.cli.command.CliContext;
import io.baton.cli.command.LongRunningCommand;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** HAProxy, by way of its runtime API. */
@Command(
    name = "haproxy",
    description = {
      "Tell a running HAProxy who is active.",
      "It learns of a change at once, where its own checks have to find it out. Its servers are"
          + " named like the group's members."
    })
public final class HaproxyCommand implements Callable<Integer> {
  private final CliContext context;

  @Parameters(index = "0", paramLabel = "GROUP", description = "The group.")
  String group = "";

  @Option(
      names = "--socket",
      required = true,
      paramLabel = "PATH|HOST:PORT",
      description = "HAProxy's runtime API: \"stats socket\" in its configuration, of level admin.")
  String socket = "";

  @Option(
      names = "--backend",
      paramLabel = "NAME",
      description = "The backend, or listen section; otherwise the one named like the group.")
  String backend = "";

  public HaproxyCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws InterruptedException {
    try (HaproxyBalancer haproxy =
        new HaproxyBalancer(
            List.of(context.endpoints()), group, socket, backend.isEmpty() ? group : backend)) {
      LongRunningCommand.run(context, haproxy::problem);
    }
    return 0;
  }
}
