package io.baton.jepsen.workload;

/**
 * A request that a coordinator acknowledged. Times are {@link System#nanoTime} values of this
 * process.
 *
 * @param node the coordinator that received the request and responded
 * @param sentNanos a time just before the request was sent
 * @param receivedNanos the time at which the response was received
 * @param floor the highest revision that any client had seen when the request was sent
 * @param revision the revision in the response
 */
public record AcknowledgedResponse(
    Kind kind, String node, long sentNanos, long receivedNanos, long floor, long revision) {
  /** The type of a request. */
  public enum Kind {
    /** A linearizable read. */
    READ,
    COMMAND,
    /** The opening of a session, or a keepalive on it. */
    KEEPALIVE
  }

  /**
   * Returns whether this is a read that returned an older revision than a client had already seen.
   */
  public boolean isStale() {
    return kind == Kind.READ && revision < floor;
  }
}
