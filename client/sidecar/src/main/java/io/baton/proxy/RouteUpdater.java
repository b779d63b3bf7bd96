package io.baton.proxy;

import io.baton.agent.watch.GroupSnapshot;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * Keeps a router's routes up to date with the watched group and the polled lag. Guarded by its own
 * monitor, which is not held during a poll.
 */
final class RouteUpdater {
  /** The age at which a reading no longer proves that a member is within the lag limit. */
  static final Duration MAX_READING_AGE = Duration.ofSeconds(5);

  private final ProxyTarget target;
  private final ConnectionRouter router;
  private final LongSupplier nanoClock;
  private GroupSnapshot group = GroupSnapshot.unknown("");
  private Map<String, OptionalLong> lags = Map.of();
  private long readAtNanos;
  private Optional<String> pollProblem = Optional.empty();
  private Optional<String> routeProblem = Optional.empty();

  RouteUpdater(ProxyTarget target, ConnectionRouter router, LongSupplier nanoClock) {
    this.target = target;
    this.router = router;
    this.nanoClock = nanoClock;
  }

  synchronized void onGroupChanged(GroupSnapshot snapshot) {
    group = snapshot;
    refresh();
  }

  /** Reads the lag once, which may block. If that fails, the previous reading stays and ages. */
  void poll(ProxyTarget.LagSource source) {
    long startNanos = nanoClock.getAsLong();
    try {
      onReading(source.read(), startNanos);
    } catch (RuntimeException e) {
      synchronized (this) {
        pollProblem = Optional.of("cannot read the lag of the passive members: " + e.getMessage());
      }
    }
  }

  private synchronized void onReading(Map<String, OptionalLong> read, long startNanos) {
    lags = read;
    readAtNanos = startNanos;
    pollProblem = Optional.empty();
    refresh();
  }

  /** Recomputes the routes, which also applies the timeouts that have passed. */
  synchronized void refresh() {
    boolean fresh = nanoClock.getAsLong() - readAtNanos < MAX_READING_AGE.toNanos();
    Routes routes = RoutePolicy.routes(target, group, new LagReading(lags, fresh));
    routeProblem = routes.problem();
    router.setRoutes(routes);
  }

  synchronized Optional<String> problem() {
    return pollProblem.isPresent() ? pollProblem : routeProblem;
  }
}
