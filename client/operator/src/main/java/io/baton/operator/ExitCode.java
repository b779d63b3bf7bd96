package io.baton.operator;

/**
 * The outcome of an operation, and the exit code that the CLI returns for it. The meaning of a
 * number never changes between releases.
 */
public enum ExitCode {
  /** The operation succeeded. */
  OK(0),
  /** The operation failed on the server. */
  FAILED(1),
  /** The command line or the request is invalid. */
  USAGE(2),
  /** No coordinator responded. */
  UNREACHABLE(3),
  /** Coordinators responded, but the cluster has no leader. */
  NO_LEADER(4),
  /** The cluster is not in the state that the operation requires. */
  PRECONDITION(5),
  /** The group, member or coordinator does not exist. */
  NOT_FOUND(6),
  /**
   * The outcome is unknown because the wait timed out. The operation may have been executed, or may
   * still be.
   */
  OUTCOME_OPEN(7),
  /** The caller is not authenticated, or is not authorized for the operation. */
  PERMISSION(8),
  /**
   * A health check or a rolling restart found that a member is active, but something needs
   * attention. Or a switchover or a drain has succeeded, but a stop was forced without {@code
   * --force}.
   */
  WARNING(10),
  /**
   * A health check found that a group has no working member or blocks writes, or that the cluster
   * cannot make decisions.
   */
  DOWN(11),
  /** The operation was interrupted by SIGINT, by a thread interrupt, or by closing the client. */
  INTERRUPTED(130);

  private final int number;

  ExitCode(int number) {
    this.number = number;
  }

  /** Returns the numeric exit code of the process. */
  public int number() {
    return number;
  }
}
