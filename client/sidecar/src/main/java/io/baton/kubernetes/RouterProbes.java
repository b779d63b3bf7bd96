package io.baton.kubernetes;

import io.baton.balancers.BalancerUpdater;
import io.baton.http.ProbePort;
import io.baton.kubernetes.RouteStatus.Result;
import io.baton.metrics.MeterGroup;
import java.util.Locale;

/** The probes and metrics of a router. */
record RouterProbes(BalancerUpdater updater, RouteReconciler reconciler)
    implements ProbePort.Subject {
  @Override
  public String liveness() {
    return updater.isLive() ? ProbePort.OK : "stalled";
  }

  @Override
  public String readiness() {
    if (!updater.isConnected()) {
      return "disconnected";
    }
    return updater.groupExists()
        ? reconciler.status().result().name().toLowerCase(Locale.ROOT)
        : "no such group";
  }

  @Override
  public void register(MeterGroup meters) {
    meters.flag(
        "baton_lb_ready", "1 if /ready responds with 200.", () -> readiness().equals(ProbePort.OK));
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
}
