package io.baton.jepsen.torture;

import io.baton.jepsen.checker.ActiveIntervals;
import io.baton.jepsen.checker.CleanStopChecker;
import io.baton.jepsen.checker.PolicyChecker;
import io.baton.jepsen.checker.WatchChecker;
import io.baton.jepsen.environment.GroupPlan;
import io.baton.jepsen.environment.TestEnvironment;
import io.baton.proto.v1.Mode;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The result of a torture run.
 *
 * @param recovered whether the cluster recovered after the last storm
 * @param longestRecoveryNanos the longest time from the end of a storm until recovery
 * @param durationNanos the duration of the whole run
 * @param maxSchedulingDelayMillis the harness's maximum scheduling delay, which indicates how busy
 *     the machine was
 */
record TortureResult(
    TortureOptions options,
    TestEnvironment env,
    CheckerFindings findings,
    FaultLog faults,
    List<LeaderLog.LeaderTerm> leaderTerms,
    ActiveIntervals activeIntervals,
    WatchChecker watchChecker,
    PolicyChecker policy,
    CleanStopChecker stops,
    Workloads workloads,
    ResourceLeakChecker resources,
    int storms,
    long longestRecoveryNanos,
    boolean recovered,
    long durationNanos,
    double maxSchedulingDelayMillis) {
  /**
   * Returns how often a slot got a new lease after its first one, for the same or another holder.
   */
  long handovers() {
    return activeIntervals.slots().stream()
        .mapToLong(s -> activeIntervals.intervals(s).size() - 1L)
        .sum();
  }

  /**
   * Returns the longest time that a slot had no active member. All-active groups are excluded,
   * because their slots come and go with the members. So are groups in which a slot may wait for an
   * operator.
   */
  long longestGapNanos() {
    Set<String> relevantGroups =
        env.groupPlans().stream()
            .filter(
                groupPlan ->
                    groupPlan.mode() != Mode.MODE_ALL_ACTIVE && !groupPlan.mayWaitForOperator())
            .map(GroupPlan::name)
            .collect(Collectors.toSet());
    return activeIntervals.slots().stream()
        .filter(slot -> relevantGroups.contains(slot.group()))
        .mapToLong(activeIntervals::longestGapNanos)
        .max()
        .orElse(0);
  }
}
