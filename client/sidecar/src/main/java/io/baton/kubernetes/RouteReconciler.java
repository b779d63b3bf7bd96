package io.baton.kubernetes;

import static java.util.Objects.requireNonNullElse;

import io.baton.agent.watch.GroupSnapshot;
import io.baton.kubernetes.RouteStatus.Result;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Applies views of a group to a route, and turns every outcome into a {@link RouteStatus}. One
 * thread updates; any thread may read the status and the counts.
 */
final class RouteReconciler {
  private static final int MAX_ATTEMPTS = 10;

  private final ActiveRoute route;
  private final int slot;
  private final RevisionGuard guard;
  private final Map<Result, Long> counts = new EnumMap<>(Result.class);
  private volatile RouteStatus status = new RouteStatus(Result.WAITING, false, "");

  RouteReconciler(ActiveRoute route, int slot, LongSupplier nanoClock) {
    this.route = route;
    this.slot = slot;
    this.guard = new RevisionGuard(nanoClock);
  }

  RouteStatus update(GroupSnapshot group, String clusterId) {
    RouteTarget target = RouteTarget.of(group, slot, clusterId);
    try {
      List<String> warnings = write(target);
      if (group.slots() > 0 && slot >= group.slots()) {
        return failed(
            "group %s has no slot %s; its highest slot is %s"
                .formatted(group.group(), slot, group.slots() - 1));
      }
      return publish(
          new RouteStatus(Result.OK, target.active().isPresent(), String.join("; ", warnings)));
    } catch (RouteException e) {
      return publish(new RouteStatus(e.result(), false, String.valueOf(e.getMessage())));
    } catch (KubernetesClientException e) {
      return failed(describe(e));
    } catch (RuntimeException e) {
      return failed(e.toString());
    }
  }

  private List<String> write(RouteTarget target) {
    for (int attempt = 1; ; attempt++) {
      try {
        List<String> warnings = route.routeTo(target, guard);
        guard.onWritten();
        return warnings;
      } catch (KubernetesClientException e) {
        // If an object was changed or deleted between the read and the write, read it again.
        boolean raced =
            e.getCode() == HttpURLConnection.HTTP_CONFLICT
                || e.getCode() == HttpURLConnection.HTTP_NOT_FOUND;
        if (!raced || attempt == MAX_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  private String describe(KubernetesClientException failure) {
    if (failure.getStatus() == null) {
      // The client's own message names only the operation.
      List<String> causes = new ArrayList<>();
      for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
        causes.add(requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName()));
      }
      return "the request to the API server failed: "
          + (causes.isEmpty()
              ? failure.getMessage()
              : causes.stream().distinct().collect(Collectors.joining(": ")));
    }
    String response =
        "the API server responded with "
            + failure.getCode()
            + ": "
            + failure.getStatus().getMessage();
    return failure.getCode() == HttpURLConnection.HTTP_FORBIDDEN
        ? response + "; the Role must allow " + route.requiredPermissions()
        : response;
  }

  private RouteStatus failed(String reason) {
    return publish(new RouteStatus(Result.FAILED, false, reason));
  }

  private synchronized RouteStatus publish(RouteStatus outcome) {
    counts.merge(outcome.result(), 1L, Long::sum);
    status = outcome;
    return outcome;
  }

  RouteStatus status() {
    return status;
  }

  synchronized long count(Result result) {
    return counts.getOrDefault(result, 0L);
  }
}
