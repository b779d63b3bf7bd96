package io.baton.coordinator.state.model;

import io.baton.coordinator.state.spec.StateLimits;

/**
 * A timer in the replicated state. The state machine has no clock, so the leader records when it
 * first saw the delay, and proposes a command when the time is up. That command takes effect only
 * if the same delay is still pending. After a leader change, a delay can last longer than
 * specified, but never shorter.
 *
 * @param group the group, or empty for a cluster-wide delay
 * @param number distinguishes delays of the same kind: a slot, the revision of a failover, a
 *     session, or the membership that last reported a copy, or the revision of a drain
 * @param revision the revision at which the delay began
 * @param elapsedHours how much of a {@linkplain #isLongTerm long-term} delay the sweeps have
 *     counted, which a restart of the coordinators does not repeat
 */
public record PendingDelay(
    String group, Kind kind, long number, long revision, long millis, int elapsedHours)
    implements Entity {

  /**
   * The duration of a delay that never elapses. It is a century, which still fits into a {@code
   * long} of nanoseconds.
   */
  public static final long FOREVER_MILLIS = 36_500 * StateLimits.DAY_MILLIS;

  /** The kind of a delay. Each constant describes what happens when the delay ends. */
  public enum Kind {
    /** The slot may be granted again. */
    LOCK_DELAY,
    /** Optional automatic moves are allowed again. */
    COOL_DOWN,
    /**
     * A failover no longer counts against the flap budget, the number of failovers allowed within
     * the flap window.
     */
    FLAP,
    /** The pause ends. */
    PAUSE,
    /** A planned switchover that could not begin is dropped. */
    SWITCHOVER,
    /** The failure counts of the group's members are reset. */
    CALM,
    /** The first members of a new or restarting group have had time to join. */
    GATHER,
    /** The slots of a member that announced a restart are no longer reserved for it. */
    RETURN,
    /** All leases from before a restore have expired. */
    RESTORE,
    /**
     * Grants resume after a rollback of the group's data. This delay never elapses; only an
     * operator or a restore ends it.
     */
    OLD_COPY,
    /** The holder of a slot has exceeded {@code demote-deadline} without releasing its lease. */
    RELEASE,
    /**
     * The holder of a slot has had time to recover from an aborted handover, so its health counts
     * again.
     */
    RECOVERY,
    /** A free slot stops waiting for members that have not reported a fresh position. */
    POSITIONS,
    /** A free slot stops waiting for a successor to reach the previous holder's final offset. */
    CATCH_UP,
    /** The primary stops retaining its log for an absent member. */
    ABSENCE,
    /** The drain ends. */
    DRAIN,
    /** A session's failed start no longer keeps planned moves away from it. */
    FAILED_START,
    /** A slot that keeps failing is granted again. */
    SLOT_BACKOFF,
    /** A slot has worked for long enough, so its failures are forgotten. */
    SLOT_RECOVERY,
    /** A session has really worked, so the former holders of its slots are no longer needed. */
    PROBATION,
    /** Failback and rebalancing try a session again, after a planned move to it has failed. */
    MOVE_BACKOFF,
    /**
     * A restore's pause waits for the holder's claim. This delay never elapses. It begins again
     * when the restore's wait ends, so its revision tells which claims were made after that.
     */
    RESTORED_CLAIM,
    /** A free slot stops waiting for the claim of its expired lease. */
    CLAIM_GRACE,
    /**
     * An operator has given up a holder that may be working on promises. This delay never elapses;
     * the next grant ends it.
     */
    HOLDER_GIVEN_UP,
    /**
     * A member no longer gives promises to that holder. This delay never elapses; the member's
     * confirmation or its departure ends it.
     */
    AWAITED_PEER,
    /** The last promise of a peer that cannot confirm has expired. */
    LAST_PROMISE,
    /** A session is no longer marked as tried. This replaces FAILED_START and MOVE_BACKOFF. */
    RETRY,
    /** A session's work has proven itself. This replaces PROBATION and CALM. */
    PROOF
  }

  /** Creates a delay that has just begun. */
  public PendingDelay(String group, Kind kind, long number, long revision, long millis) {
    this(group, kind, number, revision, millis, 0);
  }

  /** Returns whether the delay can last for weeks, and no guarantee depends on its exact length. */
  public boolean isLongTerm() {
    return kind == Kind.PAUSE || kind == Kind.DRAIN || kind == Kind.ABSENCE;
  }

  public PendingDelay oneHourLater() {
    return new PendingDelay(group, kind, number, revision, millis, elapsedHours + 1);
  }

  @Override
  public Key key() {
    return keyOf(group, kind, number);
  }

  /** Returns the key of a group's delay, or of a cluster-wide delay if {@code group} is empty. */
  public static Key keyOf(String group, Kind kind, long number) {
    return new Key(Entity.Kind.WAIT, group, kind.name(), number);
  }
}
