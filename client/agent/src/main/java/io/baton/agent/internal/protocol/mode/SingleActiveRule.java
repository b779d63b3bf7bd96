package io.baton.agent.internal.protocol.mode;

/**
 * Keeps a member whose work relies on being the only active one from taking the role in a group
 * that has several. The member stays in the group, so its locks and jobs work, and the status shows
 * the reason. Every assignment is judged anew, which covers a changed or recreated group.
 */
public final class SingleActiveRule {
  public static final String VIOLATION =
      "this member declares mode active-passive and has work that is bound to the role, but the"
          + " group allows several active members; use a separate active-passive group for that"
          + " work, or declare the group's real mode if the work may run on several members";

  private boolean required;
  private long joinRevision;
  private boolean severalActive;

  public void require() {
    required = true;
  }

  /** Takes an assignment of the current membership, which began at that revision. */
  public void onAssignment(long joinRevision, int maxActive) {
    severalActive = maxActive > 1;
    this.joinRevision = joinRevision;
  }

  /** Returns whether the membership that began at that revision must not be active. */
  public boolean isViolatedBy(long joinRevision) {
    return required && severalActive && this.joinRevision == joinRevision;
  }
}
