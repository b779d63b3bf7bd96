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
 * @param awaitsSuccessor whether the slot has no active member. Until it has one, a backend that
 *     has stopped gets no more data, but its last responses are still delivered.
 * @param problem what an operator should know about these routes
 */
record Routes(
    List<Backend> preferred,
    List<Backend> fallback,
    Predicate<Backend> finishing,
    boolean awaitsSuccessor,
    Optional<String> problem) {
  /**
   * Returns the routes to a single active member.
   *
   * @param releasing the holder that is finishing its work in a planned handover
   */
  static Routes toActive(
      Optional<Backend> active, Optional<Backend> releasing, Optional<String> problem) {
    return new Routes(
        active.stream().toList(),
        List.of(),
        backend -> releasing.equals(Optional.of(backend)),
        active.isEmpty(),
        problem);
  }

  /** Returns the routes to a single active member while no handover is in progress. */
  static Routes toActive(Optional<Backend> active) {
    return toActive(active, Optional.empty(), Optional.empty());
  }

  boolean contains(Backend backend) {
    return preferred.contains(backend) || fallback.contains(backend);
  }
}
