package io.baton.coordinator.state.search;

/** A way in which the state machine can break a promise of the manual. */
enum Violation {
  LEASE_ENDS_EARLY("A lease ended although its holder may still be working."),
  TWO_ACTIVE("Two members may be active for one slot."),
  TWO_SLOTS("A member holds two slots of a group that is not sharded."),
  EPOCH_NOT_HIGHER("An epoch is not higher than all earlier ones."),
  SLOT_STAYS_FREE("A slot stays free although a member could take it."),
  UNFIT_MEMBER_CHOSEN("An absent or syncing member got a lease, or a drained one a lock."),
  LOCK_DELAY_IGNORED("A slot was granted before lock-delay had passed."),
  MOVES_BY_ITSELF("A lease of a manual or paused group moved without an operator."),

  HANDOVER_DOES_NOT_WAIT("A healthy holder's lease was revoked although nothing forced that."),
  MINIMAL_AGENT_ASKED("An agent that does not handle release requests got one."),
  DEADLINE_IGNORED("The end of demote-deadline did not have the configured effect."),
  ABORT_LOSES_ROLE("A holder lost its role although the handover was aborted."),
  ABORTED_MOVE_REPEATED("A move began again by itself after it had been aborted."),
  DRAIN_WITHOUT_SUCCESSOR("A drain took a lease although no member could take over."),

  TOO_MANY_HOLDERS("A lock has more holders than one of them permits."),
  WAITER_OVERTAKEN("A lock was not granted in first-come, first-served order."),
  LOCK_STAYS_FREE("A member did not get a lock that was available."),
  HOLDER_NOT_NOTIFIED("The holder of a lock was not told that an operator had released it."),

  TOO_MANY_STARTS("A due time started more often than its attempts allow."),
  RUNS_AFTER_SUCCESS("A due time started after its success had been recorded."),
  RUNS_OVERLAP("A run started while another claim was valid."),
  SUPERSEDED_RUN_STARTS("A due time started after a later one."),
  RUNS_DESPITE_SUSPENSION("A due time of a suspension started, or was reported as missed."),
  RUNS_WITHOUT_REQUEST("A requested run started although no request was pending."),
  RUN_REFUSED("A due time that may run was refused."),
  PROBLEM_NOT_REPORTED("A failed, interrupted or missed run was not reported."),

  PLANNED_MOVE_LOSES_WRITE("A planned move lost a write although no primary failed."),
  SYNCHRONOUS_GROUP_LOSES_WRITE("A synchronous group promoted a copy that lacks a write."),
  MAX_LAG_EXCEEDED("A copy was promoted that lags by more than max-lag."),
  STALE_COPY_PROMOTED("A copy was promoted although an available one has more writes.");

  private final String description;

  Violation(String description) {
    this.description = description;
  }

  String description() {
    return description;
  }
}
