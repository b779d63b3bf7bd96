package io.baton.coordinator.state.model;

/**
 * The rules by which leases are given and taken, in the order in which they are asked within their
 * kind: the first that fits decides, and is what an explanation names. docs/concepts/failover.md is
 * this table.
 */
public enum FailoverRule {
  // ------------------------------------------------------------------ who is no candidate
  SYNCING(Kind.EXCLUDES, "its data are not up to date yet, or it resigned a moment ago"),
  NOT_ITS_TURN(
      Kind.EXCLUDES,
      "it keeps its lease for now: its host is drained one group after another, and another is on"
          + " its way"),
  DRAINED(Kind.EXCLUDES, "an operator drained it, or its host"),
  NEVER(Kind.EXCLUDES, "its priority is below 0"),
  HOLDS_A_LEASE(Kind.EXCLUDES, "it holds a lease of this group already"),
  NOT_IN_LIST(
      Kind.EXCLUDES, "the last holder may still be at work, and does not rely on this member"),
  UNHEALTHY(Kind.EXCLUDES, "a check fails, or it failed a moment ago"),
  LAGS(Kind.EXCLUDES, "its position is further behind than max-lag allows"),

  // ------------------------------------------------------------------ when nobody gets it
  OLD_COPY(
      Kind.HOLDS_BACK, "the coordinators run on an older copy of their data: epochs could repeat"),
  RESTORED(Kind.HOLDS_BACK, "the cluster was restored: every earlier lease has to run out"),
  LOCK_DELAY(
      Kind.HOLDS_BACK, "the last holder did not say that it stopped: lock-delay has to pass"),
  FLAPPING(
      Kind.HOLDS_BACK,
      "the group failed over more often than flap-budget allows: an operator has to acknowledge"),
  PAUSED(
      Kind.HOLDS_BACK,
      "the group or the cluster is paused: only the last holder gets it, or whom an operator"
          + " names"),
  MANUAL(
      Kind.HOLDS_BACK,
      "failover is manual: only the last holder gets it, or whom an operator names"),
  OBSERVE(
      Kind.HOLDS_BACK,
      "failover is only observed: as if it were manual, and history notes what would have been"
          + " done"),
  RETURNING(Kind.HOLDS_BACK, "the last holder said that it comes back: return-grace has to pass"),
  GATHERING(Kind.HOLDS_BACK, "the group is new: gather has to pass, or another member to join"),

  // ------------------------------------------------------------------ who gets it
  TARGET(
      Kind.CHOOSES,
      "an operator named it, or it was the best when the slot was taken from another"),
  FORMER_HOLDER(Kind.CHOOSES, "it was the last holder, and only an operator may choose another"),
  LEAST_BAD(
      Kind.CHOOSES, "nobody is READY or about to be, and this one was not tried since it started"),
  SHARE(Kind.CHOOSES, "its weight allows it more slots than it has"),
  ONLY_CANDIDATE(Kind.CHOOSES, "there is no other"),
  MOST_CAUGHT_UP(Kind.CHOOSES, "its position is furthest"),
  PRIORITY(Kind.CHOOSES, "its priority is highest"),
  ZONE(Kind.CHOOSES, "its zone is preferred"),
  SPREAD(Kind.CHOOSES, "its host or zone has fewer of the group's actives"),
  WEIGHT(Kind.CHOOSES, "its weight is largest"),
  FEWEST_FAILURES(Kind.CHOOSES, "the others have failed in this group, more than once or just now"),
  FEWEST_LEASES(Kind.CHOOSES, "it is active in fewer other groups"),
  LEAST_RECENT_YIELD(Kind.CHOOSES, "it has given up a lease less recently, or never"),
  SMALLEST_ID(Kind.CHOOSES, "the smallest id among equals"),
  NOT_FIRST(Kind.EXCLUDES, "another one came first"),

  // ------------------------------------------------------------------ in old decisions only
  NOT_READY(Kind.EXCLUDES, "was not READY; a version from before there were reasons says so");

  /** What a rule decides. */
  public enum Kind {
    /** Who is no candidate. */
    EXCLUDES,
    /** When nobody gets a free slot. */
    HOLDS_BACK,
    /** Who gets it. */
    CHOOSES
  }

  private final Kind kind;
  private final String text;

  FailoverRule(Kind kind, String text) {
    this.kind = kind;
    this.text = text;
  }

  /** What it decides. */
  public Kind kind() {
    return kind;
  }

  /** Why it fits, for people. */
  public String text() {
    return text;
  }

  /** Whether it stands in history only: nothing is decided by it any more. */
  public boolean retired() {
    return this == NOT_READY;
  }

  /** Whether it gives the lease. */
  public boolean chosen() {
    return kind == Kind.CHOOSES;
  }
}
