package io.baton.proxy;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Assigns each connection of a port to the qualifying backend with the fewest connections, and
 * disconnects it when that backend has not qualified for the drain timeout. While no backend
 * qualifies, new connections wait. Guarded by its own monitor.
 */
final class ConnectionRouter {
  /**
   * How long a backend is avoided after a failed connect. A dead backend has the fewest
   * connections, so every client would otherwise try it first.
   */
  static final Duration FAILURE_PENALTY = Duration.ofSeconds(5);

  /** A client connection. No method blocks. */
  interface Connection {
    /** Connects to the given backend. */
    void routeTo(Backend target);

    /** Disconnects from the current backend, which no longer qualifies. */
    void disconnect();

    /**
     * Sends nothing more to the current backend, which has stopped, and disconnects once its last
     * response has been delivered. May be called repeatedly.
     */
    void retire();
  }

  private static final class BackendState {
    final Set<Connection> connections = new LinkedHashSet<>();
    long lastTurn;

    /** Set from a failed connect until the next successful one. */
    @Nullable Long failedAtNanos;

    /** The first of the failed connects, while there is one. */
    long failingSinceNanos;

    String failure = "";

    @Nullable Long unqualifiedSinceNanos;
  }

  private final Set<Connection> waiting = new LinkedHashSet<>();
  private final Map<Connection, BackendState> routed = new HashMap<>();
  private final Map<Backend, BackendState> backends = new LinkedHashMap<>();
  private final Duration drainTimeout;
  private final LongSupplier nanoClock;
  private Routes routes = Routes.toActive(Optional.empty());
  private long turns;

  ConnectionRouter() {
    this(Duration.ZERO, System::nanoTime);
  }

  ConnectionRouter(Duration drainTimeout, LongSupplier nanoClock) {
    this.drainTimeout = drainTimeout;
    this.nanoClock = nanoClock;
  }

  /** Registers a connection and routes it, either immediately or as soon as a backend qualifies. */
  void register(Connection connection) {
    register(connection, Set.of());
  }

  /** Registers a connection that has failed to reach the given backends, and prefers the others. */
  synchronized void register(Connection connection, Set<Backend> tried) {
    unregister(connection);
    Optional<Backend> target =
        leastLoaded(routes.preferred(), tried)
            .or(() -> leastLoaded(routes.fallback(), tried))
            .or(this::leastRecentlyTried);
    if (target.isEmpty()) {
      waiting.add(connection);
      return;
    }
    BackendState state = state(target.get());
    state.connections.add(connection);
    state.lastTurn = ++turns;
    routed.put(connection, state);
    connection.routeTo(target.get());
  }

  private Optional<Backend> leastLoaded(List<Backend> choices, Set<Backend> tried) {
    return choices.stream()
        .filter(backend -> !tried.contains(backend) && !hasFailedRecently(backend))
        .min(
            Comparator.<Backend>comparingInt(backend -> state(backend).connections.size())
                .thenComparingLong(backend -> state(backend).lastTurn));
  }

  private Optional<Backend> leastRecentlyTried() {
    return Stream.concat(routes.preferred().stream(), routes.fallback().stream())
        .min(Comparator.comparingLong(backend -> state(backend).lastTurn));
  }

  private boolean hasFailedRecently(Backend backend) {
    Long failedAtNanos = state(backend).failedAtNanos;
    return failedAtNanos != null && !hasElapsed(FAILURE_PENALTY, failedAtNanos);
  }

  private boolean hasElapsed(Duration time, long sinceNanos) {
    return Duration.ofNanos(nanoClock.getAsLong() - sinceNanos).compareTo(time) >= 0;
  }

  private BackendState state(Backend backend) {
    return backends.computeIfAbsent(backend, _ -> new BackendState());
  }

  /** Records a successful connect, and returns whether the backend still qualifies. */
  synchronized boolean onConnected(Backend target) {
    state(target).failedAtNanos = null;
    return routes.contains(target);
  }

  synchronized void onConnectFailed(Backend target, String reason) {
    BackendState state = state(target);
    long now = nanoClock.getAsLong();
    state.failingSinceNanos = state.failedAtNanos == null ? now : state.failingSinceNanos;
    state.failedAtNanos = now;
    state.failure = reason;
  }

  /**
   * Returns all qualifying backends if none of them has accepted a connection since it began to
   * fail, at least the given time ago. Otherwise the list is empty.
   */
  synchronized List<Backend> allFailingFor(Duration time) {
    List<Backend> all =
        Stream.concat(routes.preferred().stream(), routes.fallback().stream()).toList();
    boolean failing =
        all.stream()
            .map(this::state)
            .allMatch(
                state -> state.failedAtNanos != null && hasElapsed(time, state.failingSinceNanos));
    return failing ? all : List.of();
  }

  /** Describes each qualifying backend whose last connection attempt failed. */
  synchronized List<String> failures() {
    return Stream.concat(routes.preferred().stream(), routes.fallback().stream())
        .filter(backend -> state(backend).failedAtNanos != null)
        .map(backend -> "cannot connect to " + backend.describe() + ": " + state(backend).failure)
        .toList();
  }

  /** Returns whether the connection waits because no backend qualifies. */
  synchronized boolean isWaiting(Connection connection) {
    return waiting.contains(connection);
  }

  synchronized int backendCount() {
    return routes.preferred().size() + routes.fallback().size();
  }

  synchronized void unregister(Connection connection) {
    waiting.remove(connection);
    BackendState state = routed.remove(connection);
    if (state != null) {
      state.connections.remove(connection);
    }
  }

  /** Sets the only backend. An empty value means that no member is active. */
  void setActive(Optional<Backend> next) {
    setRoutes(Routes.toActive(next));
  }

  /**
   * Sets the routes. The drain timeout is checked only here, so call this periodically if there is
   * one.
   */
  synchronized void setRoutes(Routes next) {
    routes = next;
    Set<Backend> qualified = new HashSet<>(next.preferred());
    if (qualified.stream().allMatch(backend -> state(backend).failedAtNanos != null)) {
      qualified.addAll(next.fallback());
    }
    backends.forEach((backend, state) -> {
      if (qualified.contains(backend) || next.finishing().test(backend)) {
        state.unqualifiedSinceNanos = null;
      } else if (next.awaitsSuccessor()) {
        List.copyOf(state.connections).forEach(Connection::retire);
      } else {
        drain(state);
      }
    });
    backends
        .entrySet()
        .removeIf(
            each -> each.getValue().connections.isEmpty() && !qualified.contains(each.getKey()));
    if (!qualified.isEmpty()) {
      List.copyOf(waiting).forEach(this::register);
    }
  }

  private void drain(BackendState state) {
    if (state.unqualifiedSinceNanos == null) {
      state.unqualifiedSinceNanos = nanoClock.getAsLong();
    }
    if (hasElapsed(drainTimeout, state.unqualifiedSinceNanos)) {
      List<Connection> outdated = List.copyOf(state.connections);
      outdated.forEach(this::unregister);
      outdated.forEach(Connection::disconnect);
    }
  }
}
