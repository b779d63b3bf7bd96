package io.baton.agent.internal.port;

/** One of a member's problems. Its kind alone decides which probes fail. */
record ProbeProblem(Kind kind, String text) {
  /** The probes that a problem can fail. */
  enum Probe {
    LIVE,
    HEALTHY,
    READY,
    PASSIVE
  }

  /** The consequence of a problem. */
  enum Kind {
    /** The agent cannot end this state by itself. */
    NEEDS_RESTART,
    /** The service is broken, so the member should be replaced. */
    DEFECTIVE,
    /** The member has never joined, or is a standby whose service is not ready. */
    NOT_READY,
    /** The member's release is not known to work. */
    ROLLOUT_BLOCKED,
    /** The member would not be given the role, but may serve requests that need none. */
    CANNOT_TAKE_OVER
  }

  boolean fails(Probe probe) {
    return switch (kind) {
      case NEEDS_RESTART -> probe != Probe.READY;
      case DEFECTIVE -> probe == Probe.HEALTHY;
      case NOT_READY -> probe == Probe.READY || probe == Probe.PASSIVE;
      case ROLLOUT_BLOCKED -> probe == Probe.READY;
      case CANNOT_TAKE_OVER -> probe == Probe.PASSIVE;
    };
  }
}
