package io.baton.run.api;

import java.time.Duration;

/**
 * Detects a member that is active although its program does not use the role. A program that has
 * asked only for locks or jobs is not expected to. Thread-safe, and does no I/O.
 */
final class RoleDemand {
  static final Duration LIMIT = Duration.ofSeconds(30);

  private boolean usesRole;
  private boolean usesOtherGrants;
  private boolean needed = true;
  private long neededAtNanos;

  synchronized void onRoleRequested() {
    usesRole = true;
    needed = true;
  }

  synchronized void onOtherGrantRequested() {
    usesOtherGrants = true;
  }

  /**
   * Returns whether the role has gone unused for too long. Call it regularly.
   *
   * @param idle whether the member is active, and no process holds any of its slots
   */
  synchronized boolean isUnused(long nowNanos, boolean idle) {
    if (needed || !idle) {
      needed = false;
      neededAtNanos = nowNanos;
    }
    return nowNanos - neededAtNanos > LIMIT.toNanos() && (usesRole || !usesOtherGrants);
  }
}
