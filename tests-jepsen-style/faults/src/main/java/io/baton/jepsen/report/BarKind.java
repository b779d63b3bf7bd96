package io.baton.jepsen.report;

/**
 * The state that a {@link Bar} represents. If bars in a lane overlap, the kind that is declared
 * later is drawn on top. The first three kinds are drawn thin and without a label. The others fill
 * the lane's height.
 */
public enum BarKind {
  /** The process is running. */
  RUNNING,
  /** The member is ready for a lease. */
  WAITING,
  /** Requests are being served. */
  AVAILABLE,
  /** The coordinator is the leader. */
  LEADER,
  /** The member holds a lease. */
  ACTIVE,
  /** The member is changing its role, for example while a callback runs. */
  CHANGING,
  /** Requests are not being served. */
  UNAVAILABLE,
  /** The process is frozen. */
  FROZEN,
  /** The process has exited. */
  DOWN
}
