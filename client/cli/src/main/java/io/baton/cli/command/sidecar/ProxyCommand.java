package io.baton.cli.command.sidecar;

import io.baton.cli.command.CliContext;
import io.baton.cli.command.LongRunningCommand;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.Endpoint;
import io.baton.proxy.TcpProxy;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** One address for whoever is active, in this process. */
@Command(
    name = "proxy",
    description = {
      "Lead connections to whoever is active in a group.",
      "It goes where the active member advertises that it listens (baton run --address)."
          + " Connections that come during a handover wait for its end."
    })
public final class ProxyCommand implements Callable<Integer> {
  /** As others take an address without a host. */
  private static final String ANYWHERE = "0.0.0.0";

  private final CliContext context;

  @Parameters(index = "0", paramLabel = "GROUP", description = "The group.")
  String group = "";

  @Option(
      names = "--listen",
      required = true,
      paramLabel = "HOST:PORT",
      description = "Where clients connect to; :PORT is every address of this machine.")
  String listen = "";

  @Option(
      names = "--slot",
      paramLabel = "N",
      description = "Whose owner it leads to, in a group with several: ${DEFAULT-VALUE}.")
  int slot;

  @Option(
      names = "--patience",
      paramLabel = "DURATION",
      description = "How long a connection waits while nobody is active: 30s.")
  Duration patience = Duration.ofSeconds(30);

  public ProxyCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws InterruptedException {
    Endpoint bind = Endpoint.parse(listen.startsWith(":") ? ANYWHERE + listen : listen);
    try (TcpProxy proxy =
        TcpProxy.open(
            List.of(context.endpoints()),
            group,
            slot,
            new InetSocketAddress(bind.host(), bind.port()),
            patience)) {
      context.notice("leads from " + listen + " to the active of " + group);
      LongRunningCommand.run(context, proxy::problem);
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.FAILED, "--listen: " + e.getMessage());
    }
    return ExitCode.OK.number();
  }
}
