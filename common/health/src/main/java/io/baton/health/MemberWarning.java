package io.baton.health;

import io.baton.health.problem.ProblemCode;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Presence;

/**
 * A problem that a supervisor or an agent reports about its own member, although the member is
 * ready. It is sent as the {@link ReadinessCode} of the readiness detail, so a member has one at a
 * time.
 */
public enum MemberWarning {
  WORK_DELEGATED(
      ReadinessCode.WORK_DELEGATED,
      ProblemCode.UNIT_NOT_STOPPED,
      "handing work to a daemon, which keeps it running without a lease",
      "baton run --unit for a systemd unit, or baton run inside the container"),

  COMMAND_STOPPED(
      ReadinessCode.COMMAND_STOPPED,
      ProblemCode.COMMAND_STOPPED,
      "standing by with the warm command stopped",
      "make --on-passive succeed, and leave the command running, if it is already passive;"
          + " or add --starts-passive to baton run"),

  ROLE_UNCERTAIN(
      ReadinessCode.ROLE_UNCERTAIN,
      ProblemCode.ROLE_UNCERTAIN,
      "running worker processes that a --warm hook may not have reached",
      "baton run --api, with which each process asks for the role"),

  ROLE_UNUSED(
      ReadinessCode.ROLE_UNUSED,
      ProblemCode.ROLE_UNUSED,
      "active, but no process of the command has asked for the role",
      "check the command's log; or add --role-optional to baton run if it needs no role"),
  COMMAND_BROKEN(
      ReadinessCode.COMMAND_BROKEN,
      ProblemCode.CANNOT_START,
      "standing by with a command that failed at every start",
      "fix the cause that its log names, and restart the member"),
  COMMAND_CRASHING(
      ReadinessCode.COMMAND_CRASHING,
      ProblemCode.CRASH_LOOP,
      "running a command that keeps failing",
      "fix the cause that its log names"),
  UNIT_NOT_STOPPED(
      ReadinessCode.UNIT_NOT_STOPPED,
      ProblemCode.UNIT_NOT_STOPPED,
      "standing by with a unit that may not have stopped completely",
      "run the stop commands of the unit that its log names, and delete the unit's file in"
          + " /run/baton-units/GROUP/pending-stops; or reboot that machine"),
  CHECK_NOT_RUN(
      ReadinessCode.CHECK_NOT_RUN,
      ProblemCode.CHECK_NOT_RUN,
      "not running one of the group's health checks",
      "allow command checks on the member (baton run --spec-commands, or allowSpecCommands), or"
          + " remove the check");

  private final ReadinessCode code;
  private final ProblemCode problem;
  private final String condition;
  private final String remedy;

  MemberWarning(ReadinessCode code, ProblemCode problem, String condition, String remedy) {
    this.code = code;
    this.problem = problem;
    this.condition = condition;
    this.remedy = remedy;
  }

  /** Returns the code under which the problem is listed. */
  public ProblemCode problem() {
    return problem;
  }

  /** Returns the words that follow "the member is". */
  public String condition() {
    return condition;
  }

  /** Returns what to do about the problem. */
  public String remedy() {
    return remedy;
  }

  /** Returns the readiness detail that reports this warning. */
  public String detail(String explanation) {
    return code.detail(explanation);
  }

  /** Returns whether the member has this problem. */
  public boolean appliesTo(Member member) {
    return member.getPresence() != Presence.PRESENCE_GONE
        && code.isCodeOf(member.getReadinessDetail());
  }
}
