package io.baton.agent.internal.protocol;

import io.baton.agent.internal.protocol.InboundMessage.Assignment;

/**
 * Keeps a member whose work relies on being the only active one from taking the role in a group
 * that has several. The member stays in the group, so its locks and jobs work, and the status shows
 * the reason. Every assignment is judged anew, which covers a changed or recreated group.
 *
 * <p>Coordinators before 0.5.0 do not say how many members may be active. The grant of a slot other
 * than 0 then proves that there are several, which leaves at most the holder of slot 0 working.
 */
final class SingleActiveRule {
  static final String VIOLATION =
      "this member declares mode active-passive and has work that is bound to the role, but the"
          + " group allows several active members; use a separate active-passive group for that"
          + " work, or declare the group's real mode if the work may run on several members";

  private boolean required;
  private long joinRevision;
  private boolean severalActive;

  void require() {
    required = true;
  }

  /** Takes an assignment of the current membership. */
  void onAssignment(Assignment assignment) {
    boolean provenBefore = severalActive && joinRevision == assignment.joinRevision();
    severalActive =
        assignment.maxActive() == 0
            ? provenBefore || assignment.leases().stream().anyMatch(lease -> lease.slot() > 0)
            : assignment.maxActive() > 1;
    joinRevision = assignment.joinRevision();
  }

  boolean isViolatedBy(GroupMembership membership) {
    return required && severalActive && membership.joinRevision() == joinRevision;
  }
}
