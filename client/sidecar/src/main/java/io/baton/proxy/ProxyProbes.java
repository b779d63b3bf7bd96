package io.baton.proxy;

import io.baton.agent.watch.GroupWatch;
import io.baton.http.ProbePort;
import io.baton.metrics.MeterGroup;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** The probes and metrics of a proxy. */
record ProxyProbes(
    ProxyListener listener, ConnectionRouter router, GroupWatch watch, BooleanSupplier broken)
    implements ProbePort.Subject {
  @Override
  public String liveness() {
    if (!listener.isOpen()) {
      return "not listening";
    }
    return broken.getAsBoolean() ? "broken" : ProbePort.OK;
  }

  @Override
  public String readiness() {
    return isReady() ? ProbePort.OK : "the group is not known";
  }

  /** Ignores handovers and lost coordinators, which would make all proxies unready at once. */
  private boolean isReady() {
    return watch.latest().exists();
  }

  @Override
  public void register(MeterGroup meters) {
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
    Map.of(
            "routed",
            counters.routed,
            "timeout",
            counters.timedOut,
            "rejected",
            counters.rejected,
            "abandoned",
            counters.abandoned,
            "overflow",
            counters.overflowed)
        .forEach((result, count) ->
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
        .forEach((to, count) ->
            meters.counter(
                "baton_proxy_bytes_forwarded_total",
                "Forwarded bytes.",
                count::doubleValue,
                "to",
                to));
  }
}
