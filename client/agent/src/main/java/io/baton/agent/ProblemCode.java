package io.baton.agent;

/**
 * The kind of an {@link AgentProblem}, or of a failed request for a lock or a job. A code keeps its
 * meaning, whereas messages change between releases. Later releases may add codes.
 */
public enum ProblemCode {
  /** The cluster is unreachable, has no leader, is overloaded, or grants nothing for a while. */
  UNAVAILABLE,

  /** The coordinators reject the agent's certificate or token, or require one. */
  UNAUTHENTICATED,

  /** The agent's account is not authorized for the request. */
  DENIED,

  /** The coordinators belong to another cluster than the one that the agent has joined. */
  WRONG_CLUSTER,

  /** The group does not exist. */
  GROUP_NOT_FOUND,

  /** The member has a replicated service, but its group lacks the setting {@code replication}. */
  GROUP_NOT_REPLICATED,

  /** Another process uses the member id, or has used it within the group's TTL. */
  MEMBER_ID_IN_USE,

  /** A setting of the member, or of the group that it is to create, is invalid. */
  INVALID,

  /** The request would exceed a quota or a fixed limit of the cluster. */
  LIMIT,

  /** The coordinators' version or the cluster's feature level is too low for the request. */
  UNSUPPORTED,

  /** The cluster's state does not allow the request, and no more specific code is known. */
  PRECONDITION,

  /** The member cannot become active, because it is syncing, unhealthy or drained. */
  NOT_READY,

  /** The agent is closed or closing. */
  CLOSED,

  /** The problem comes from an implementation that reports no code. */
  UNKNOWN
}
