package io.baton.health;

/**
 * The codes by which Baton's own members describe their state to other programs. A code is the part
 * of a readiness detail before the first colon, which coordinators store and compare. The rest is
 * for people. Codes are in recorded histories, so their values never change.
 *
 * <p>A field of its own would need a feature level.
 */
public enum ReadinessCode {
  /** The member belongs to one invocation of {@code baton once} or {@code baton lock}. */
  COMMAND_MEMBER("runs a command under a lock, and takes no lease"),

  /** The member's {@code onActive} has failed or timed out. */
  START_FAILED("could not be started"),

  /** A member of {@code baton run --warm} is a candidate, but its command is not running. */
  COMMAND_STOPPED("command-stopped"),

  /**
   * The command of a {@code baton run} of 0.6.0 hands its work to a daemon. Later ones refuse it.
   */
  WORK_DELEGATED("work-delegated"),

  /** The member does not run one of the health checks in its group's settings. */
  CHECK_NOT_RUN("check-not-run"),

  /** The hooks of {@code baton run --warm} may not have reached all of the command's processes. */
  ROLE_UNCERTAIN("role-uncertain"),

  /** A member of {@code baton run --api} is active, but its command does not ask for the role. */
  ROLE_UNUSED("role-unused"),
  /** The supervised command keeps failing, and is restarted each time. */
  COMMAND_CRASHING("command-crashing"),
  /** The supervised command failed at once each time the member last started it. */
  COMMAND_BROKEN("command-broken"),
  /** A unit runs on a standby, or its stop commands have not completed. */
  UNIT_NOT_STOPPED("unit-not-stopped"),
  /**
   * Work is in a deadlock, or has not stopped although its grant has expired. The member is
   * UNHEALTHY if that is the work under its role, and not just a slot's, a lock's or a job's.
   */
  STUCK("stuck"),
  /**
   * Work gives no sign of progress. The member is UNHEALTHY once {@code max-silence} has passed.
   */
  STALLED("stalled"),
  /** Work has not stopped for a planned handover, although it was interrupted. */
  NOT_STOPPED("not-stopped"),
  /** The group has a {@code max-silence}, but the member cannot see the progress of its work. */
  UNWATCHED("unwatched");

  private final String value;

  ReadinessCode(String value) {
    this.value = value;
  }

  /** Returns the readiness detail with this code and an explanation, which may be empty. */
  public String detail(String explanation) {
    return explanation.isEmpty() ? value : value + ": " + explanation;
  }

  /** Returns whether a readiness detail has this code. */
  public boolean isCodeOf(String detail) {
    return detail.startsWith(value)
        && (detail.length() == value.length() || detail.charAt(value.length()) == ':');
  }
}
