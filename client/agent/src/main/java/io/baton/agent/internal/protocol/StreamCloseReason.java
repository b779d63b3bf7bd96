package io.baton.agent.internal.protocol;

/** Why a stream ended. */
public sealed interface StreamCloseReason {
  /** Not tried: another coordinator leads, or none is known to (an empty address). */
  record NotLeader(LeaderHint hint) implements StreamCloseReason {
    /** Whether it leads, but does not serve yet. */
    boolean namesItself(String address) {
      return hint.address().equals(address);
    }
  }

  /**
   * The coordinator will refuse every further attempt like this one: another cluster, no common
   * protocol.
   *
   * @param devClusterId the id of the other cluster if it is a development cluster, or empty
   */
  record Refused(String message, String devClusterId) implements StreamCloseReason {
    /** A refusal by a real cluster. */
    public Refused(String message) {
      this(message, "");
    }
  }

  /** The coordinator had too much to take, or does not let this agent in: haste helps nobody. */
  record Overloaded(String message) implements StreamCloseReason {}

  /** The connection failed, or the stream ended for a reason that a new one may cure. */
  record Broken(String message) implements StreamCloseReason {}
}
