package io.baton.agent.internal.protocol.takeover;

import java.util.Map;
import java.util.TreeMap;

/**
 * Decides when the work under a started lease has run without failure for long enough. Until then
 * the lease is reported as unconfirmed, and a planned move to the member can still fail. The time
 * counts anew after each failure. A confirmation is final.
 */
public final class StartConfirmation {
  public static final long DEFAULT_TRIAL_NANOS = 10_000_000_000L;
  public static final long DEFAULT_SETTLE_NANOS = 5_000_000_000L;

  private static final long NEVER = Long.MAX_VALUE;

  /** When each unconfirmed lease was started, by epoch. */
  private final Map<Long, Long> unconfirmed = new TreeMap<>();

  private final long trialNanos;
  private long minimumNanos;
  private long requiredNanos;
  private boolean workDown;
  private boolean setBack;
  private long workingSince = NEVER;

  public StartConfirmation(long trialNanos) {
    this.trialNanos = trialNanos;
  }

  /** Sets how long the work must run after any start. The default is 0. */
  public void confirmAfter(long nanos) {
    minimumNanos = nanos;
  }

  /** Records that supervised work has died, or has been started. */
  public void setWorkRunning(boolean running) {
    workDown = !running;
    workingSince = NEVER;
  }

  public void onLeaseStarted(long epoch, long now) {
    unconfirmed.put(epoch, now);
  }

  /** Prevents the confirmation of a lease whose work has failed, however long it takes to stop. */
  public void onLeaseFailed(long epoch) {
    unconfirmed.replace(epoch, NEVER);
    workingSince = NEVER;
  }

  public void onLeaseStopped(long epoch) {
    unconfirmed.remove(epoch);
  }

  /** Confirms the leases that are due, and returns whether there were any. */
  public boolean evaluate(long now, boolean trial, boolean unhealthy, Obstacle obstacle) {
    requiredNanos = trial ? Math.max(trialNanos, minimumNanos) : minimumNanos;
    boolean failing = (workDown || unhealthy) && (trial || minimumNanos > 0);
    boolean idle = trial && obstacle == Obstacle.ROLE_NOT_REQUESTED;
    workingSince = failing || idle ? NEVER : Math.min(workingSince, now);
    boolean confirmed =
        !unconfirmed.isEmpty()
            && unconfirmed.values().removeIf(startedAt -> now >= dueAt(startedAt));
    setBack = !unconfirmed.isEmpty() && (setBack || failing || idle);
    return confirmed;
  }

  /** Returns whether a start is unconfirmed, and its work has not run throughout. */
  public boolean isSetBack() {
    return setBack;
  }

  public boolean isUnconfirmed(long epoch) {
    return unconfirmed.containsKey(epoch);
  }

  /** Returns when the next confirmation is due, or {@code Long.MAX_VALUE} if none is. */
  public long nextWake() {
    long wake = NEVER;
    for (long startedAt : unconfirmed.values()) {
      wake = Math.min(wake, dueAt(startedAt));
    }
    return wake;
  }

  private long dueAt(long startedAt) {
    long since = Math.max(startedAt, workingSince);
    return since == NEVER ? NEVER : since + requiredNanos;
  }
}
