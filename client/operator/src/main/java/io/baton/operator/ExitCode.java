package io.baton.operator;

/**
 * How a call ends, and what the command tells its caller then. Numbers never change their meaning.
 */
public enum ExitCode {
  /** Done. */
  OK(0),
  /** The operation failed on the server. */
  FAILED(1),
  /** The command line or the request is wrong. */
  USAGE(2),
  /** No coordinator answered. */
  UNREACHABLE(3),
  /** Coordinators answer, but none of them leads. */
  NO_LEADER(4),
  /** The state is not what the command needs. */
  PRECONDITION(5),
  /** No such group, member or coordinator. */
  NOT_FOUND(6),
  /** Waiting ran out of time; the operation may have been carried out, or may yet. */
  OUTCOME_OPEN(7),
  /** Not allowed, or not known who asks. */
  PERMISSION(8),
  /** Asked for the health of something: somebody is active, and something is to be looked at. */
  WARNING(10),
  /** Asked for the health of something: nobody is active in a group, or nothing can be decided. */
  DOWN(11),
  /** Ended by SIGINT. */
  INTERRUPTED(130);

  private final int number;

  ExitCode(int number) {
    this.number = number;
  }

  /** The number that the shell sees. */
  public int number() {
    return number;
  }
}
