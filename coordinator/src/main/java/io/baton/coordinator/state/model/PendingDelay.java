package io.baton.coordinator.state.model;

import io.baton.coordinator.state.spec.StateLimits;

/**
 * Something that is over when a time has passed. The state machine has no clock: the leader notes
 * when it learned of a wait, and says when its time is up, which {@code apply} believes only if
 * that very wait still stands. After a change of leader a wait may take longer, never less.
 *
 * @param group empty: of the whole cluster
 * @param number tells waits of one kind apart: the slot, the revision of a failover, or a session
 * @param revision at which it began
 */
public record PendingDelay(String group, Kind kind, long number, long revision, long millis)
    implements Entity {

  /** A century: it fits into nanoseconds. */
  public static final long FOR_EVER_MILLIS = 36_500 * StateLimits.DAY_MILLIS;

  /** What is over then. */
  public enum Kind {
    /** The slot may be granted again. */
    LOCK_DELAY,
    /** What could stay as it is may be moved again. */
    COOL_DOWN,
    /** A failover counts no more against the flap budget. */
    FLAP,
    /** The pause ends. */
    PAUSE,
    /** A switchover that could not begin is given up. */
    SWITCHOVER,
    /** What members have failed at in a group is forgotten. */
    CALM,
    /** The first members of a new group have had time to join. */
    GATHER,
    /** A member that said that it comes back has had time to. */
    RETURN,
    /** Every lease from before a restore has run out. */
    RESTORE,
    /** The group's data is an older copy; no time ends that, but an operator or a restore. */
    OLD_COPY,
    /** The holder of a slot has used up {@code demote-deadline} to release its lease. */
    RELEASE,
    /**
     * The holder of a slot has had time to recover from an aborted handover: health counts again.
     */
    RECOVERY
  }

  @Override
  public Key key() {
    return keyOf(group, kind, number);
  }

  /** The key of a group's wait, or of the cluster's (""). */
  public static Key keyOf(String group, Kind kind, long number) {
    return new Key(Entity.Kind.WAIT, group, kind.name(), number);
  }
}
