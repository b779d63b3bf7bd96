package io.baton.simulation.fault;

/**
 * How the work of a member fails, at every start and after each restart.
 *
 * @param afterNanos how long the work runs before it fails
 */
public record WorkFlaw(Kind kind, long afterNanos) {
  public static final WorkFlaw NONE = new WorkFlaw(Kind.NONE, 0);

  /** The ways in which work fails. */
  public enum Kind {
    NONE,
    /** The service reports its failure. */
    FAILS,
    /** The process dies, and is restarted. */
    DIES,
    /** The work ends, and only a check that runs while the member is active shows that. */
    FAILS_CHECK,
    /** The work of every slot hangs. */
    HANGS,
    /** The work of one slot at a time hangs. */
    HANGS_IN_ONE_SLOT,
    /** The work runs, but {@code onPassive} hangs. */
    HANGS_IN_STOP;

    boolean isHang() {
      return this == HANGS || this == HANGS_IN_ONE_SLOT || this == HANGS_IN_STOP;
    }
  }
}
