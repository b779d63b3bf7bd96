package io.baton.cli.command.sidecar;

import io.baton.cli.command.CliContext;
import io.baton.cli.command.LongRunningCommand;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.Endpoint;
import io.baton.proxy.TcpProxy;
import io.baton.tls.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Implements {@code baton proxy}, a TCP proxy in this process that gives the active member a stable
 * endpoint.
 */
@Command(
    name = "proxy",
    description = {
      "Proxy TCP connections to a group's active member.",
      "Connections go to the address that the active member advertises (baton run --address). New"
          + " connections wait during a handover."
    })
public final class ProxyCommand implements Callable<Integer> {
  /** The bind address if {@code --listen} has no host, as in other tools. */
  private static final String ALL_INTERFACES = "0.0.0.0";

  private final CliContext context;

  @Parameters(index = "0", paramLabel = "GROUP", description = "Group name.")
  String group = "";

  @Option(
      names = "--listen",
      required = true,
      paramLabel = "HOST:PORT",
      description = "Address to listen on. Use :PORT for all interfaces.")
  String listen = "";

  @Option(
      names = "--slot",
      paramLabel = "N",
      description = "Slot to route to, if the group has several. Default: ${DEFAULT-VALUE}.")
  int slot;

  @Option(
      names = {"--hold-timeout", "--patience"},
      paramLabel = "DURATION",
      description =
          "How long to hold a new connection while no member is active. Default: 30s. The name"
              + " --patience is deprecated.")
  Duration holdTimeout = Duration.ofSeconds(30);

  public ProxyCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws InterruptedException {
    HostPort bind = Endpoint.parse(listen.startsWith(":") ? ALL_INTERFACES + listen : listen);
    try (TcpProxy proxy =
        TcpProxy.open(
            List.of(context.endpoints()),
            group,
            slot,
            new InetSocketAddress(bind.host(), bind.port()),
            holdTimeout)) {
      context.notice("proxying " + listen + " to the active member of " + group);
      LongRunningCommand.run(context, proxy::problem);
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.FAILED, "--listen: " + e.getMessage());
    }
    return ExitCode.OK.number();
  }
}
