package io.baton.agent.internal.protocol.takeover;

/**
 * The coordinators' judgment of a member, which is part of its assignment.
 *
 * @param provisional whether the member's leases return to their former holders if its work fails
 * @param paused whether the group or the cluster is paused; only for a member that asks to know
 * @param noReplacement whether no other member is known to do better than this holder
 */
public record Standing(
    Obstacle obstacle,
    Rollout rollout,
    boolean provisional,
    boolean paused,
    boolean noReplacement) {
  /** Nothing is known against the member. */
  public static final Standing CLEAR =
      new Standing(Obstacle.NONE, Rollout.NONE, false, false, false);

  /** The state of the member's rollout ID. */
  public enum Rollout {
    /** The member has no rollout ID, or cannot get a trial. */
    NONE,
    PENDING,
    FAILED,
    PASSED
  }

  /** Returns whether the rollout ID has yet to pass, so that any start is a trial. */
  public boolean needsTrial() {
    return rollout == Rollout.PENDING || rollout == Rollout.FAILED;
  }
}
