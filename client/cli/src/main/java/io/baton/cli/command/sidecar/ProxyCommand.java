package io.baton.cli.command.sidecar;

import io.baton.cli.command.Subcommand;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.Endpoint;
import io.baton.proxy.ProxyTarget;
import io.baton.proxy.TcpProxy;
import io.baton.tls.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Implements {@code baton proxy}, a TCP proxy in this process that gives a group's members a stable
 * endpoint.
 */
@Command(
    name = "proxy",
    description = {
      "Proxy TCP connections to a group's active or passive members.",
      "Connections go to the address that a member advertises (baton run --address). New"
          + " connections wait during a handover. If several members qualify, the one with the"
          + " fewest connections is chosen."
    })
public final class ProxyCommand extends Subcommand implements Callable<Integer> {
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(10);

  private static final int MAX_PORT = 65_535;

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
      names = "--hold-timeout",
      paramLabel = "DURATION",
      description = "How long to hold a new connection while no member qualifies. Default: 30s.")
  Duration holdTimeout = Duration.ofSeconds(30);

  @Option(
      names = "--to",
      paramLabel = "MEMBERS",
      description =
          "Members to route to: active (that of one slot), actives (all of them), or passives"
              + " (the ready ones; requires the role viewer). Default: active.")
  String to = "active";

  @Option(
      names = "--max-lag",
      paramLabel = "N",
      description =
          "With --to passives, skip members whose lag is unknown or above N, in the unit of the"
              + " service's positions. A replica's lag includes what it has not applied. Default: no limit.")
  @Nullable Long maxLag;

  @Option(
      names = "--fallback-to-active",
      description = "With --to passives, use the active member while no passive one is available.")
  boolean fallbackToActive;

  @Option(
      names = "--drain-timeout",
      paramLabel = "DURATION",
      description =
          "With --to passives, how long connections stay open after their member has stopped"
              + " qualifying. Default: 10s.")
  @Nullable Duration drainTimeout;

  @Option(
      names = "--max-connections",
      paramLabel = "N",
      description =
          "Reset new connections while N clients are connected. Default, and upper bound: as many"
              + " as the file descriptor limit allows.")
  int maxConnections = Integer.MAX_VALUE;

  @Option(
      names = "--http",
      paramLabel = "HOST:PORT",
      description =
          "Serve /live, /ready and /metrics on this address. Use :PORT for all interfaces.")
  String http = "";

  @Option(
      names = "--member-http-port",
      paramLabel = "PORT",
      description =
          "The port of the members' role endpoints (baton run --http). With it, --http also serves"
              + " /routable, the check for a load balancer in front of several proxies.")
  @Nullable Integer memberPort;

  @Mixin SidecarLoop loop = new SidecarLoop();

  @Override
  public Integer call() throws InterruptedException {
    TcpProxy.disableJvmDnsCache();
    HostPort bind = Endpoint.parse(ListenAddress.withHost(listen));
    validateOptions();
    return switch (to) {
      case "active" -> serve(bind, new ProxyTarget.Active(slot), "active member");
      case "actives" -> serve(bind, new ProxyTarget.Actives(), "active members");
      default -> servePassives(bind);
    };
  }

  private void validateOptions() {
    require(
        List.of("active", "actives", "passives").contains(to),
        "--to: '" + to + "' is not valid; use active, actives or passives");
    require(maxConnections > 0, "--max-connections: " + maxConnections + " must be at least 1");
    require(
        memberPort == null || (memberPort > 0 && memberPort <= MAX_PORT),
        "--member-http-port: " + memberPort + " must be from 1 to " + MAX_PORT);
    require(memberPort == null || !http.isEmpty(), "--member-http-port requires --http");
    require(slot >= 0, "--slot: " + slot + " must not be negative");
    require(slot == 0 || to.equals("active"), "--slot cannot be combined with --to " + to);
    require(maxLag == null || maxLag >= 0, "--max-lag: " + maxLag + " must not be negative");
    require(
        to.equals("passives") || (maxLag == null && !fallbackToActive && drainTimeout == null),
        "--max-lag, --fallback-to-active and --drain-timeout require --to passives");
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw CommandFailure.usage(message);
    }
  }

  private int servePassives(HostPort bind) throws InterruptedException {
    try (ClusterClient cluster = context.connect()) {
      ProxyTarget target =
          new ProxyTarget.Passives(
              new PassiveLags(cluster, group),
              maxLag == null ? OptionalLong.empty() : OptionalLong.of(maxLag),
              fallbackToActive,
              drainTimeout == null ? DRAIN_TIMEOUT : drainTimeout);
      return serve(bind, target, "passive members");
    }
  }

  private int serve(HostPort bind, ProxyTarget target, String members) throws InterruptedException {
    Optional<HostPort> status = ListenAddress.ofHttpOption(http);
    try (TcpProxy proxy =
        TcpProxy.open(
            List.of(context.endpoints()),
            group,
            target,
            new InetSocketAddress(bind.host(), bind.port()),
            holdTimeout,
            maxConnections)) {
      status.ifPresent(address -> serveStatus(proxy, address));
      context.notice("proxying " + listen + " to the " + members + " of " + group);
      loop.run(context, proxy::problem, proxy::isBroken);
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.FAILED, "--listen: " + e.getMessage());
    }
    return ExitCode.OK.number();
  }

  private void serveStatus(TcpProxy proxy, HostPort address) {
    try {
      proxy.serveStatus(
          new InetSocketAddress(address.host(), address.port()),
          memberPort == null ? OptionalInt.empty() : OptionalInt.of(memberPort),
          context::notice);
    } catch (IOException e) {
      throw new CommandFailure(ExitCode.FAILED, "--http: " + e.getMessage());
    }
  }
}
