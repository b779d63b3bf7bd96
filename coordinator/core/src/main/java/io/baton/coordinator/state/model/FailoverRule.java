package io.baton.coordinator.state.model;

/**
 * The rules that decide which member gets a lease. Rules of the same kind are evaluated in
 * declaration order. The first rule that matches decides, and is the one that an explanation
 * reports. The table in docs/reference/failover-rules.md must match this enum.
 */
public enum FailoverRule {
  // ------------------------------------------------------------------ rules that exclude a member
  SYNCING(Kind.EXCLUDES, "it is still syncing its data, or it resigned recently"),
  NOT_ITS_TURN(
      Kind.EXCLUDES,
      "its host or zone is drained, so it gets no new lease; it keeps its current lease while another"
          + " group is moving"),
  DRAINED(Kind.EXCLUDES, "an operator drained it, its host or its zone"),
  NEVER(Kind.EXCLUDES, "its priority is negative"),
  HOLDS_A_LEASE(Kind.EXCLUDES, "it already holds a lease in this group"),
  HUNG(Kind.EXCLUDES, "its work is stuck or has stalled, so it is not even a last resort"),
  NOT_IN_LIST(
      Kind.EXCLUDES,
      "the previous holder may still be running, and this member is not on its peer list"),
  UNHEALTHY(Kind.EXCLUDES, "a health check is failing, or its work has just crashed"),
  NO_POSITION(Kind.EXCLUDES, "it does not report the position of its data"),
  OLD_AGENT(Kind.EXCLUDES, "its agent cannot enforce min-in-sync"),
  STALE_POSITION(Kind.EXCLUDES, "it has not reported its position since the slot became free"),
  NOT_IN_SYNC(Kind.EXCLUDES, "it is not in the in-sync set, so it may lack acknowledged writes"),
  UNKNOWN_DATA(Kind.EXCLUDES, "its data is not known to be a copy of any primary's data"),
  BEHIND_FINAL_POSITION(Kind.EXCLUDES, "it is not known to have all writes of the previous holder"),
  LAGS(Kind.EXCLUDES, "its position lags by more than max-lag"),
  REPLAY_STOPPED(
      Kind.EXCLUDES, "it does not apply its log, so a handover to it would not end promptly"),
  OTHER_ZONE(
      Kind.EXCLUDES, "cross-zone failover is manual, and it is not known to be in the slot's zone"),
  ATTEMPTS_USED(
      Kind.EXCLUDES, "it got the slot twice without starting, and another member qualifies"),
  BEHIND_OTHER_COPY(Kind.EXCLUDES, "another member that can be promoted has more of the data"),
  MAY_BE_BEHIND(
      Kind.EXCLUDES,
      "a longer copy may have more of the data, but may be below the floor, so an operator must"
          + " choose"),
  ROLLOUT_FAILED(Kind.EXCLUDES, "its rollout ID has failed its trial, so it is a last resort"),
  CANNOT_START(
      Kind.EXCLUDES, "its standby check or its last start has failed, so it is a last resort"),
  ROLE_NOT_REQUESTED(
      Kind.EXCLUDES, "its program does not ask for the role, so it is a last resort"),

  // ------------------------------------------------------------------ rules that block a grant
  OLD_COPY(Kind.HOLDS_BACK, "the coordinators' data was rolled back, so epochs could repeat"),
  RESTORED(Kind.HOLDS_BACK, "the cluster was restored, and all earlier leases must expire first"),
  AWAITING_PEERS(
      Kind.HOLDS_BACK,
      "an operator gave up the previous holder, and its peers' promises to it must end first"),
  LOCK_DELAY(
      Kind.HOLDS_BACK, "the previous holder did not report a stop, so lock-delay must pass first"),
  SLOT_BACKOFF(Kind.HOLDS_BACK, "the work has failed, and its next try waits for a few seconds"),
  DATA_UNVERIFIED(
      Kind.HOLDS_BACK,
      "the records of the members' data may be outdated, so an operator must choose the primary"),
  CATCHING_UP(
      Kind.HOLDS_BACK,
      "the successor has until catch-up-deadline to reach the previous holder's final position"),
  AWAITING_POSITIONS(
      Kind.HOLDS_BACK, "the members have until position-wait to report fresh positions"),
  FLAPPING(
      Kind.HOLDS_BACK,
      "the group has exhausted its flap-budget, and an operator must acknowledge that"),
  PAUSED(
      Kind.HOLDS_BACK,
      "the group or the cluster is paused: only the previous holder or an operator's choice gets"
          + " the slot"),
  MANUAL(
      Kind.HOLDS_BACK,
      "failover is manual: only the previous holder or an operator's choice gets the slot"),
  OBSERVE(
      Kind.HOLDS_BACK,
      "failover is in observe mode: it acts as manual, and the history records what would have"
          + " happened"),
  RETURNING(
      Kind.HOLDS_BACK,
      "the previous holder announced a restart, so its slots are reserved for return-grace"),
  AWAITING_CLAIM(
      Kind.HOLDS_BACK,
      "the previous holder may be working on its peers' promises, and its successor was cut off too, or has yet to respond"),
  GATHERING(
      Kind.HOLDS_BACK,
      "the group is new or restarting, and waits until gather has passed or another member joins"),
  CROSS_ZONE(
      Kind.HOLDS_BACK,
      "no candidate is known to be in the slot's zone, and only an operator may cross zones"),

  // ------------------------------------------------------------------ rules that choose a member
  TARGET(
      Kind.CHOOSES, "an operator named it, or it was the best candidate when the handover began"),
  FORMER_HOLDER(
      Kind.CHOOSES,
      "it was the previous holder, and no other member is fit and untried, or only an operator may choose one"),
  LEAST_BAD(Kind.CHOOSES, "no member is READY or about to be, and this one does not hang"),
  SHARE(Kind.CHOOSES, "its weight entitles it to more slots than it holds"),
  ONLY_CANDIDATE(Kind.CHOOSES, "it is the only candidate"),
  MOST_CAUGHT_UP(Kind.CHOOSES, "it has the highest position"),
  PRIORITY(Kind.CHOOSES, "it has the highest priority"),
  ZONE(Kind.CHOOSES, "its zone is preferred"),
  SPREAD(Kind.CHOOSES, "its host or zone has fewer of the group's active members"),
  WEIGHT(Kind.CHOOSES, "it has the highest weight"),
  FEWEST_FAILURES(
      Kind.CHOOSES, "the other candidates have failed repeatedly, or have a check that cannot run"),
  FEWEST_LEASES(Kind.CHOOSES, "it is active in fewer other groups"),
  TIE_BREAK(Kind.CHOOSES, "no preference tells it from the next candidate, and it is its turn"),
  NOT_FIRST(Kind.EXCLUDES, "another candidate ranks higher"),

  // ------------------------------------------------------------------ retired rules
  NEWER_MEMBER(
      Kind.CHOOSES,
      "the previous holder left or was drained, and this member joined during its lease"),
  SAME_ROLLOUT(Kind.CHOOSES, "it has the rollout ID that served last"),
  LEAST_RECENT_YIELD(Kind.CHOOSES, "it gave up a lease less recently than the others, or never"),
  SMALLEST_ID(Kind.CHOOSES, "it has the smallest id among equal candidates"),
  NOT_READY(Kind.EXCLUDES, "it was not READY (recorded by an older version that stored no reason)");

  /** The question that a rule answers. */
  public enum Kind {
    /** The rule excludes a member from the candidates. */
    EXCLUDES,
    /** The rule blocks the grant of a free slot. */
    HOLDS_BACK,
    /** The rule chooses the candidate that gets the slot. */
    CHOOSES
  }

  private final Kind kind;
  private final String text;

  FailoverRule(Kind kind, String text) {
    this.kind = kind;
    this.text = text;
  }

  /** Returns the kind of this rule. */
  public Kind kind() {
    return kind;
  }

  /** Returns a human-readable description of why this rule applies. */
  public String text() {
    return text;
  }

  /** Returns whether this rule is reported only below feature level 7, and in old history. */
  public boolean isRetired() {
    return compareTo(NOT_FIRST) > 0;
  }

  /** Returns whether this rule chooses the member that gets the lease. */
  public boolean choosesMember() {
    return kind == Kind.CHOOSES;
  }
}
