package io.baton.agent.internal.protocol;

/**
 * How quickly a session has to go about it, in nanoseconds.
 *
 * @param keepAlive between two renewals
 * @param opening that a coordinator has for its welcome; no longer where nothing is held, though
 *     renewals are rarer: the next coordinator may be the one that leads
 */
record SessionTiming(long keepAlive, long opening) {
  /** Of two memberships the quicker counts. */
  SessionTiming and(SessionTiming other) {
    return new SessionTiming(
        Math.min(keepAlive, other.keepAlive), Math.min(opening, other.opening));
  }
}
