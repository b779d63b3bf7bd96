package io.baton.proxy;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Routes all connections of a port to the active member. While no member is active, new connections
 * wait and established ones stay open, so that a member that stops gracefully can finish responding
 * to them. They are closed when the next member becomes active. Guarded by its own monitor.
 */
final class ConnectionRouter {
  /** A client connection. Neither method blocks. */
  interface Connection {
    /** Connects to the given backend. */
    void routeTo(ActiveBackend target);

    /** Disconnects from the current backend, which is no longer active. */
    void disconnect();
  }

  private final Set<Connection> waiting = new LinkedHashSet<>();
  private final Map<Connection, ActiveBackend> routed = new LinkedHashMap<>();
  private @Nullable ActiveBackend current;

  /** Registers a connection and routes it, either immediately or as soon as a member is active. */
  synchronized void register(Connection connection) {
    ActiveBackend target = current;
    if (target == null) {
      waiting.add(connection);
    } else {
      routeTo(connection, target);
    }
  }

  private void routeTo(Connection connection, ActiveBackend target) {
    routed.put(connection, target);
    connection.routeTo(target);
  }

  /** Returns whether the given backend is currently the active one. */
  synchronized boolean routesTo(ActiveBackend target) {
    return target.equals(current);
  }

  synchronized void unregister(Connection connection) {
    waiting.remove(connection);
    routed.remove(connection);
  }

  /** Sets the active backend. An empty value means that no member is active. */
  synchronized void setActive(Optional<ActiveBackend> next) {
    current = next.orElse(null);
    if (next.isPresent()) {
      ActiveBackend target = next.get();
      List<Connection> outdated = new ArrayList<>(routed.keySet());
      outdated.removeIf(connection -> Objects.equals(routed.get(connection), target));
      outdated.forEach(routed::remove);
      outdated.forEach(Connection::disconnect);
      List<Connection> pending = List.copyOf(waiting);
      waiting.clear();
      pending.forEach(connection -> routeTo(connection, target));
    }
  }
}
