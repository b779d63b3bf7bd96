package io.baton.run;

import io.baton.agent.internal.protocol.takeover.Obstacle;
import io.baton.agent.internal.runtime.Takeover;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Tells the coordinators whether the member's program can take over, and when a start has
 * succeeded. Only changes are passed on. Thread-safe.
 *
 * <p>A warm standby whose command is stopped has no obstacle, because a promotion starts it.
 */
public final class TakeoverReporter {
  /** The reasons against a takeover. The first one that applies is reported. */
  public enum Reason {
    PROGRAM_UNUSABLE,
    CHECK_FAILED,
    START_FAILED,
    ROLE_NOT_REQUESTED
  }

  private final Takeover takeover;
  private final SortedMap<Reason, String> reasons = new TreeMap<>();
  private Duration confirmAfter = Duration.ZERO;
  private boolean working = true;

  TakeoverReporter(Takeover takeover) {
    this.takeover = takeover;
  }

  /**
   * Adds a reason, or removes it if the detail is empty. A reason keeps its first detail, because a
   * program's output may differ each time.
   *
   * @return whether that was a change
   */
  public synchronized boolean set(Reason reason, String detail) {
    boolean changed =
        detail.isEmpty()
            ? reasons.remove(reason) != null
            : reasons.putIfAbsent(reason, detail) == null;
    if (changed) {
      reasons.entrySet().stream()
          .findFirst()
          .ifPresentOrElse(
              first -> takeover.obstacle(kind(first.getKey()), first.getValue()),
              takeover::clearObstacle);
    }
    return changed;
  }

  private static Obstacle kind(Reason reason) {
    return reason == Reason.ROLE_NOT_REQUESTED
        ? Obstacle.ROLE_NOT_REQUESTED
        : Obstacle.CANNOT_START;
  }

  /** Makes a start count only after the settle time, unless the mode or a check confirms it. */
  synchronized void updateConfirmation(RunSettings settings) {
    // Under --api, the checks pass in both roles, so they say nothing about the active work.
    boolean needed =
        settings.isCold() ? !takeover.hasChecks() : settings.mode() instanceof RunSettings.Api;
    Duration next = needed ? settleTime() : Duration.ZERO;
    if (!next.equals(confirmAfter)) {
      confirmAfter = next;
      takeover.confirmAfter(next);
    }
  }

  /** Confirms no start until {@link #resumeConfirmation}, or until the program is started again. */
  public synchronized void suspendConfirmation() {
    working = false;
    takeover.setWorking(false);
  }

  public synchronized void resumeConfirmation() {
    if (!working) {
      working = true;
      takeover.setWorking(true);
    }
  }

  boolean isOnTrial() {
    return takeover.isOnTrial();
  }

  Duration settleTime() {
    return takeover.settleTime();
  }
}
