package io.baton.proxy;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The backends that qualify for connections at one moment.
 *
 * @param preferred the backends for new connections
 * @param fallback the backends for new connections if no preferred backend accepts them
 * @param finishing selects the backends that get no new connections, but keep their open ones
 * @param problem what an operator should know about these routes
 */
record Routes(
    List<Backend> preferred,
    List<Backend> fallback,
    Predicate<Backend> finishing,
    Optional<String> problem) {
  /**
   * Returns the routes to a single active member. While there is none, connections stay open, so
   * that a member that stops gracefully can finish responding to them.
   */
  static Routes toActive(Optional<Backend> active, Optional<String> problem) {
    return new Routes(active.stream().toList(), List.of(), backend -> active.isEmpty(), problem);
  }

  boolean contains(Backend backend) {
    return preferred.contains(backend) || fallback.contains(backend);
  }
}
