package io.baton.jepsen.torture;

import io.baton.jepsen.checker.ActiveIntervals;
import io.baton.jepsen.checker.CauseChecker;
import io.baton.jepsen.checker.CleanStopChecker;
import io.baton.jepsen.checker.SlotName;
import io.baton.jepsen.checker.WatchChecker;
import io.baton.jepsen.environment.GroupPlan;
import io.baton.jepsen.environment.TestEnvironment;
import io.baton.jepsen.uptime.FailoverChecker;
import io.baton.jepsen.uptime.UptimeChecker;
import io.baton.proto.v1.Mode;
import java.util.List;
import java.util.OptionalLong;

/**
 * The result of a torture run.
 *
 * @param expectsFailovers whether the run must have judged a failover
 * @param recovered whether the cluster recovered after the last storm
 * @param longestRecoveryNanos the longest time from the end of a storm until recovery
 * @param durationNanos the duration of the whole run
 * @param maxSchedulingDelayMillis the harness's maximum scheduling delay, which indicates how busy
 *     the machine was
 * @param starvedShare the share of the time for which the average process lacked a CPU
 */
record TortureResult(
    TortureOptions options,
    TestEnvironment env,
    CheckerFindings findings,
    FaultLog faults,
    List<LeaderLog.LeaderTerm> leaderTerms,
    ActiveIntervals activeIntervals,
    WatchChecker watchChecker,
    CauseChecker causes,
    CleanStopChecker stops,
    UptimeChecker uptime,
    FailoverChecker failovers,
    boolean expectsFailovers,
    Workloads workloads,
    ResourceLeakChecker resources,
    int storms,
    long longestRecoveryNanos,
    boolean recovered,
    long durationNanos,
    double maxSchedulingDelayMillis,
    double starvedShare) {
  /**
   * Returns how often a slot got a new lease after its first one, for the same or another holder.
   */
  long handovers() {
    return activeIntervals.slots().stream()
        .mapToLong(s -> activeIntervals.intervals(s).size() - 1L)
        .sum();
  }

  /**
   * Returns the longest time that a slot of the group had no active member. An all-active group
   * counts as one slot, because its slots come and go with the members.
   */
  long longestGapNanos(GroupPlan group) {
    List<SlotName> slots =
        activeIntervals.slots().stream().filter(slot -> slot.group().equals(group.name())).toList();
    // After a recovery, the test itself has stopped the members.
    OptionalLong end =
        recovered
            ? OptionalLong.empty()
            : OptionalLong.of(durationNanos - env.history().sinceStart(0));
    return group.mode() == Mode.MODE_ALL_ACTIVE
        ? activeIntervals.longestGapNanos(slots, end)
        : slots.stream()
            .mapToLong(slot -> activeIntervals.longestGapNanos(List.of(slot), end))
            .max()
            .orElse(0);
  }
}
