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
 * Routes all connections of a port to the active member. While no member is active, new connections wait and established ones stay open, so that a member that stops gracefully can finish responding to them. They are closed when the next member becomes active. Guarded by its own monitor.
 */
final class ConnectionRouter {
  /**
   * A client connection. Neither method blocks.
   */
  interface Visitor {
    /**
     * Connects to the given backend.
     */
    void lead(ActiveBackend target);

    /**
     * Disconnects from the current backend, which is no longer active.
     */
    void cut();
  }

  private final Set<Visitor> waiting = new LinkedHashSet<>();
  private final Map<Visitor, ActiveBackend> led = new LinkedHashMap<>();
  private @Nullable ActiveBackend present;

  /**
   * Registers a connection and routes it, either immediately or as soon as a member is active.
   */
  synchronized void arrive(Visitor visitor) {
    ActiveBackend target = present;
    if (target == null) {
      waiting.add(visitor);
    } else {
      lead(visitor, target);
    }
  }

  private void lead(Visitor visitor, ActiveBackend target) {
    led.put(visitor, target);
    visitor.lead(target);
  }

  /**
   * Returns whether the given backend is currently the active one.
   */
  synchronized boolean leadsTo(ActiveBackend target) {
    return target.equals(present);
  }

  synchronized void leave(Visitor visitor) {
    waiting.remove(visitor);
    led.remove(visitor);
  }

  /**
   * Sets the active backend. An empty value means that no member is active.
   */
  synchronized void changed(Optional<ActiveBackend> next) {
    present = next.orElse(null);
    if (next.isPresent()) {
      ActiveBackend target = next.get();
      List<Visitor> outdated = new ArrayList<>(led.keySet());
      outdated.removeIf(visitor -> Objects.equals(led.get(visitor), target));
      outdated.forEach(led::remove);
      outdated.forEach(Visitor::cut);
      List<Visitor> patient = List.copyOf(waiting);
      waiting.clear();
      patient.forEach(visitor -> lead(visitor, target));
    }
  }
}
