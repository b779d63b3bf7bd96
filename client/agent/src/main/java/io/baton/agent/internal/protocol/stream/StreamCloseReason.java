package io.baton.agent.internal.protocol.stream;

import io.baton.agent.AgentProblem;

/** The reason why a session stream was closed. */
public sealed interface StreamCloseReason {
  /**
   * The coordinator did not process the request, because it is not serving as the leader. The
   * hint's address is empty if no leader is known.
   */
  record NotLeader(KnownLeader hint) implements StreamCloseReason {
    /** Returns whether the coordinator is the leader itself, but does not serve requests yet. */
    public boolean isUnreadyLeader(String address) {
      return hint.address().equals(address);
    }
  }

  /**
   * The coordinator will reject every retry, for example because it belongs to another cluster or
   * has no protocol version in common with the agent.
   *
   * @param devClusterId the id of the other cluster if it is a development cluster, or an empty
   *     string
   */
  record Refused(AgentProblem problem, String devClusterId) implements StreamCloseReason {}

  /**
   * The coordinator is overloaded, or denies access to this agent. A quick retry would not help.
   */
  record Overloaded(AgentProblem problem) implements StreamCloseReason {}

  /**
   * The connection failed, or the stream was closed for another reason that a retry may resolve.
   */
  record Broken(Kind kind, String message) implements StreamCloseReason {

    /** Creates the failure of a connection. */
    public Broken(String message) {
      this(Kind.UNREACHABLE, message);
    }

    /** The causes that an operator must tell apart. */
    public enum Kind {
      UNREACHABLE,
      /** The coordinator responds, but the TLS handshake fails. */
      TLS,
      /** The leader responds, but is too low on disk space to open a session. */
      READ_ONLY
    }
  }
}
