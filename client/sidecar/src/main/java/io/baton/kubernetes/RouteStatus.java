package io.baton.kubernetes;

/**
 * The outcome of one update of a route.
 *
 * @param routed whether the update succeeded, and the route leads to a member
 * @param message the reason why the update did not succeed, or its warnings; may be empty
 */
record RouteStatus(Result result, boolean routed, String message) {
  /** The lower-case names are label values of a metric. */
  enum Result {
    OK,
    /** The objects were written from a higher revision. */
    WAITING,
    /** The objects belong to another group, slot or Baton cluster. */
    CONFLICT,
    FAILED
  }

  boolean hasWarnings() {
    return result == Result.OK && !message.isEmpty();
  }
}
