package io.baton.files.internal.fitness;

/**
 * One thing that is known about a member, other than that it works.
 *
 * @param text the evidence, for people. No decision reads it.
 */
public record Condition(Source source, Kind kind, String text) {

  /** What the evidence is about. */
  public enum Source {
    /** What the service says about itself, or an error in its configuration. */
    SERVICE,
    /** A check that runs in both roles, such as one of the service's database. */
    CHECK,
    /** The member's copy of the data: a resync, or a replica. */
    DATA,
    /** The work under the role, as a whole. */
    WORK,
    /** A part of that work: a check of the active program, or one of several scheduled calls. */
    PART_OF_WORK,
    /** What a standby would need to take over: its standby check, or its warm program. */
    STANDBY,
    /** Whether the member's program asks for the role. */
    ROLE_REQUEST,
    /** Work that the role does not depend on: one of several slots, a lock, a job or a helper. */
    OTHER_WORK,
    /** Work that is unusually silent, in a group that has no limit for that. */
    SILENCE,
    /** Work that should have stopped. */
    STOP;

    /** Returns whether the evidence ends with the lease, so that its end shows no recovery. */
    public boolean needsRole() {
      return this == WORK || this == PART_OF_WORK;
    }
  }

  /** What the evidence shows. */
  public enum Kind {
    /** It has begun, and has not succeeded yet. */
    STARTING,
    /** It runs, but reports errors. */
    FAILING,
    /** It has exited or thrown, or has used up the allowance of its start. */
    CRASHED,
    /** It neither makes progress nor ends. */
    HUNG,
    /** A check or a limit is set, but cannot run. */
    UNCHECKED
  }

  public boolean is(Source otherSource, Kind otherKind) {
    return source == otherSource && kind == otherKind;
  }
}
