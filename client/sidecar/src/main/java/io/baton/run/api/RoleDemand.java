package io.baton.run.api;

import java.time.Duration;

/**
 * Decides whether the program wants the role, and whether an active member leaves it unused.
 * Thread-safe, and does no I/O.
 *
 * <p>A request counts for {@link #LIMIT}, so a program that polls changes the member's candidacy at
 * most twice in that time. An active member has as long to replace the process that held the role.
 */
final class RoleDemand {
  static final Duration LIMIT = Duration.ofSeconds(30);

  /** The time that a standby has between the end of one request and the next. */
  private static final Duration STANDBY_GAP = Duration.ofSeconds(2);

  private final boolean optional;
  private boolean usesRole;
  private boolean usesOtherGrants;
  private boolean needed = true;
  private long neededAtNanos;
  private boolean wanted;
  private long requestedAtNanos;
  private long openAtNanos;

  /** If the role is optional, a program that has requested it once may pause for any time. */
  RoleDemand(boolean optional) {
    this.optional = optional;
  }

  synchronized void onRoleRequested(long nowNanos) {
    usesRole = true;
    needed = true;
    wanted = true;
    requestedAtNanos = nowNanos;
    openAtNanos = nowNanos;
  }

  synchronized void onOtherGrantRequested() {
    usesOtherGrants = true;
  }

  /**
   * Returns whether the program wants the role. Call it regularly.
   *
   * @param open whether a process holds the role or waits for it
   */
  synchronized boolean isWanted(long nowNanos, boolean open, boolean active) {
    if (open) {
      openAtNanos = nowNanos;
    }
    boolean recent =
        nowNanos - requestedAtNanos <= LIMIT.toNanos()
            || nowNanos - openAtNanos <= (active ? LIMIT : STANDBY_GAP).toNanos();
    wanted = open || (wanted && (recent || optional));
    return wanted;
  }

  /**
   * Returns whether the role has gone unused for too long. A program that has asked only for locks
   * or jobs is not expected to use it. Call it regularly.
   *
   * @param idle whether the member is active, and no process holds any of its slots
   */
  synchronized boolean isUnused(long nowNanos, boolean idle) {
    if (needed || !idle || optional) {
      needed = false;
      neededAtNanos = nowNanos;
    }
    return nowNanos - neededAtNanos > LIMIT.toNanos() && (usesRole || !usesOtherGrants);
  }
}
