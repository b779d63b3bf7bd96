package io.baton.proxy;

import io.baton.agent.watch.GroupWatch;
import io.baton.http.HttpServerPort;
import io.baton.http.HttpServerPort.JsonResponse;
import io.baton.http.PageAuthorizer;
import io.baton.metrics.MeterGroup;
import io.baton.metrics.MetricsPage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Serves a proxy's probes and metrics. The port does not authenticate its clients, so its pages
 * contain no names or addresses.
 */
final class ProxyStatusPort implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Set<String> METHODS = Set.of("GET", "HEAD", "OPTIONS");

  private final ProxyListener listener;
  private final ConnectionRouter router;
  private final GroupWatch watch;
  private final MetricsPage metrics;
  private final HttpServerPort port;

  ProxyStatusPort(
      InetSocketAddress bind,
      ProxyListener listener,
      ConnectionRouter router,
      GroupWatch watch,
      Consumer<String> log)
      throws IOException {
    this.listener = listener;
    this.router = router;
    this.watch = watch;
    this.metrics = new MetricsPage(this::register, e -> log.accept("cannot collect metrics: " + e));
    this.port = new HttpServerPort(bind, TIMEOUT, PageAuthorizer.NONE, this::handle);
    port.route(MetricsPage.PATH, metrics);
  }

  private JsonResponse handle(String method, URI uri) {
    if (!METHODS.contains(method)) {
      return response(405, "only GET, HEAD and OPTIONS are allowed");
    }
    return switch (String.valueOf(uri.getPath())) {
      case "/live" -> listener.isOpen() ? response(200, "ok") : response(503, "not listening");
      case "/ready" -> isReady() ? response(200, "ok") : response(503, "the group is not known");
      default -> response(404, "no such page");
    };
  }

  /** Ignores handovers and lost coordinators, which would make all proxies unready at once. */
  private boolean isReady() {
    return watch.latest().exists();
  }

  private static JsonResponse response(int code, String status) {
    return new JsonResponse(code, "{\"status\":\"" + status + "\"}\n");
  }

  private void register(MeterGroup meters) {
    ProxyCounters counters = listener.counters();
    meters.flag("baton_proxy_ready", "1 if /ready responds with 200.", this::isReady);
    meters.flag(
        "baton_proxy_connected",
        "1 if a coordinator confirms the view of the group.",
        watch::isConnected);
    meters.gauge(
        "baton_proxy_backends", "Backends that qualify for connections.", router::backendCount);
    meters.gauge(
        "baton_proxy_unreachable_backends",
        "Qualifying backends whose last connection attempt failed.",
        () -> router.failures().size());
    meters.gauge(
        "baton_proxy_open_connections", "Open client connections.", listener.limit()::open);
    meters.gauge(
        "baton_proxy_max_connections",
        "The limit on client connections.",
        listener.limit()::maximum);
    meters.gauge(
        "baton_proxy_held_connections",
        "Client connections that wait for a member.",
        counters.held::doubleValue);
    Map.of("routed", counters.routed, "timeout", counters.timedOut, "rejected", counters.rejected)
        .forEach(
            (result, count) ->
                meters.counter(
                    "baton_proxy_connections_total",
                    "Client connections.",
                    count::doubleValue,
                    "result",
                    result));
    meters.counter(
        "baton_proxy_connect_failures_total",
        "Failed attempts to connect to a member.",
        counters.connectFailures::doubleValue);
    meters.counter(
        "baton_proxy_disconnects_total",
        "Connections closed because their member no longer qualified.",
        counters.disconnects::doubleValue);
    Map.of("member", counters.bytesToMembers, "client", counters.bytesToClients)
        .forEach(
            (to, count) ->
                meters.counter(
                    "baton_proxy_bytes_forwarded_total",
                    "Forwarded bytes.",
                    count::doubleValue,
                    "to",
                    to));
  }

  @Override
  public void close() {
    port.close();
    metrics.close();
  }
}
