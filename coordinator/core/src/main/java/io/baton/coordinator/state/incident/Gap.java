package io.baton.coordinator.state.incident;

import java.util.OptionalLong;

/**
 * One stop of the work, and the start that followed it. The true stop is between the first two
 * times, and the true start between the last two. Each is in Unix milliseconds, or 0 if unknown.
 *
 * @param member the member whose work stopped
 * @param minEpoch the lowest epoch of that work. Only a sharded group has several.
 * @param stopReported whether the times of the stop are the member's own
 * @param stillDownMillis when the start began, or 0 while none is under way
 * @param resumedMillis when the work was known to run again, or 0 if it does not yet
 * @param startReported whether the time of the start is the successor's own
 */
public record Gap(
    String member,
    long minEpoch,
    long maxEpoch,
    long lastWorkedMillis,
    long stoppedMillis,
    boolean stopReported,
    long stillDownMillis,
    long resumedMillis,
    boolean startReported) {

  static Gap begin(String member, long epoch, long lastWorkedMillis) {
    return new Gap(member, epoch, epoch, lastWorkedMillis, 0, false, 0, 0, false);
  }

  public boolean isOpen() {
    return resumedMillis == 0;
  }

  /** Returns for how long the work has certainly not run. */
  long minMillis(long nowMillis) {
    long until = stillDownMillis == 0 && isOpen() ? nowMillis : stillDownMillis;
    return stoppedMillis == 0 ? 0 : Math.max(0, until - stoppedMillis);
  }

  /** Returns for how long the work may not have run, if it is known when it last did. */
  OptionalLong maxMillis(long nowMillis) {
    return lastWorkedMillis == 0
        ? OptionalLong.empty()
        : OptionalLong.of(Math.max(0, (isOpen() ? nowMillis : resumedMillis) - lastWorkedMillis));
  }

  /** Returns by how much the two gaps' times differ at most. */
  long maxDistanceMillis(Gap other) {
    return Math.max(
        Math.max(
            Math.abs(lastWorkedMillis - other.lastWorkedMillis),
            Math.abs(stoppedMillis - other.stoppedMillis)),
        Math.max(
            Math.abs(stillDownMillis - other.stillDownMillis),
            Math.abs(resumedMillis - other.resumedMillis)));
  }

  boolean covers(String holder, long epoch) {
    return member.equals(holder) && minEpoch <= epoch && epoch <= maxEpoch;
  }

  Gap withEpoch(long epoch) {
    return new Gap(
        member,
        Math.min(minEpoch, epoch),
        Math.max(maxEpoch, epoch),
        lastWorkedMillis,
        stoppedMillis,
        stopReported,
        stillDownMillis,
        resumedMillis,
        startReported);
  }

  /** Returns a copy whose work is known to have stopped, unless that was known earlier. */
  Gap stoppedBy(long atMillis) {
    return stoppedMillis == 0 ? withStop(lastWorkedMillis, atMillis, false) : this;
  }

  Gap workedUntil(long atMillis) {
    return withStop(atMillis, stoppedMillis, stopReported);
  }

  /** Returns the part of this gap that follows the stop of a member's work. */
  Gap after(String holder, WorkTimes run) {
    return begin(holder, run.stopEpoch(), run.startedMillis())
        .withReportedStop(run)
        .withStart(stillDownMillis, resumedMillis, startReported);
  }

  Gap withReportedStop(WorkTimes times) {
    long lastWorked = times.lastWorkedMillis() == 0 ? lastWorkedMillis : times.lastWorkedMillis();
    return withStop(Math.min(lastWorked, times.stoppedMillis()), times.stoppedMillis(), true);
  }

  /** Returns a copy whose latest start began at the given time, or has failed if that is 0. */
  Gap starting(long atMillis) {
    return withStart(atMillis, 0, false);
  }

  Gap resumed(long atMillis) {
    return withStart(stillDownMillis, Math.max(1, atMillis), false);
  }

  Gap withReportedStart(WorkTimes times) {
    long started = times.startedMillis();
    long earliest = Math.max(started - times.startUncertaintyMillis(), stillDownMillis);
    return withStart(Math.min(earliest, started), started, true);
  }

  private Gap withStop(long lastWorked, long stopped, boolean reported) {
    return new Gap(
        member,
        minEpoch,
        maxEpoch,
        lastWorked,
        stopped,
        reported,
        stillDownMillis,
        resumedMillis,
        startReported);
  }

  private Gap withStart(long stillDown, long resumed, boolean reported) {
    return new Gap(
        member,
        minEpoch,
        maxEpoch,
        lastWorkedMillis,
        stoppedMillis,
        stopReported,
        stillDown,
        resumed,
        reported);
  }
}
