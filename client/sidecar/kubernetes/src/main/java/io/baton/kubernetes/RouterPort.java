package io.baton.kubernetes;

import io.baton.balancers.BalancerUpdater;
import io.baton.http.HttpServerPort;
import io.baton.http.HttpServerPort.JsonResponse;
import io.baton.http.PageAuthorizer;
import io.baton.kubernetes.RouteStatus.Result;
import io.baton.metrics.MeterGroup;
import io.baton.metrics.MetricsPage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Serves a router's probes and metrics. The port does not authenticate its clients, so its pages
 * contain no names of groups, members or Kubernetes objects.
 */
final class RouterPort implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Set<String> METHODS = Set.of("GET", "HEAD", "OPTIONS");
  private static final String OK = "ok";

  private final BalancerUpdater updater;
  private final RouteReconciler reconciler;
  private final HttpServerPort port;
  private final MetricsPage metrics;

  RouterPort(
      InetSocketAddress bind,
      BalancerUpdater updater,
      RouteReconciler reconciler,
      Consumer<String> log)
      throws IOException {
    this.updater = updater;
    this.reconciler = reconciler;
    this.metrics = new MetricsPage(this::register, e -> log.accept("cannot collect metrics: " + e));
    this.port = new HttpServerPort(bind, TIMEOUT, PageAuthorizer.NONE, this::handle);
    port.route(MetricsPage.PATH, metrics);
  }

  private JsonResponse handle(String method, URI uri) {
    if (!METHODS.contains(method)) {
      return response(405, "only GET, HEAD and OPTIONS are allowed");
    }
    return switch (String.valueOf(uri.getPath())) {
      case "/live" -> probe(updater.isLive() ? OK : "stalled");
      case "/ready" -> probe(readiness());
      default -> response(404, "no such page");
    };
  }

  private String readiness() {
    if (!updater.isConnected()) {
      return "disconnected";
    }
    return updater.groupExists()
        ? reconciler.status().result().name().toLowerCase(Locale.ROOT)
        : "no such group";
  }

  private static JsonResponse probe(String status) {
    return response(status.equals(OK) ? 200 : 503, status);
  }

  private static JsonResponse response(int code, String status) {
    return new JsonResponse(code, "{\"status\":\"" + status + "\"}\n");
  }

  private void register(MeterGroup meters) {
    meters.flag("baton_lb_ready", "1 if /ready responds with 200.", () -> readiness().equals(OK));
    meters.flag(
        "baton_lb_connected",
        "1 if a coordinator confirms the view of the group.",
        updater::isConnected);
    meters.flag(
        "baton_lb_routed",
        "1 if the last update routed the traffic to an active member.",
        () -> reconciler.status().routed());
    meters.flag(
        "baton_lb_conflict",
        "1 if another group, slot or Baton cluster holds the route.",
        () -> reconciler.status().result() == Result.CONFLICT);
    meters.flag(
        "baton_lb_warning",
        "1 if the last update succeeded with a warning.",
        () -> reconciler.status().hasWarnings());
    for (Result result : Result.values()) {
      meters.counter(
          "baton_lb_updates_total",
          "Updates of the route, including those that found nothing to change.",
          () -> (double) reconciler.count(result),
          "result",
          MeterGroup.labelValue(result));
    }
  }

  int portNumber() {
    return port.portNumber();
  }

  @Override
  public void close() {
    port.close();
    metrics.close();
  }
}
