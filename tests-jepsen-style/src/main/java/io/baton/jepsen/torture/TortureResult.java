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
 * @param whole whether the cluster recovered after the last storm
 * @param longestRepairNanos the longest time from the end of a storm until recovery
 * @param durationNanos the duration of the whole run
 * @param latestMillis the harness's maximum scheduling delay, which indicates how busy the machine
 *     was
 */
record TortureResult(
    TortureOptions options,
    TestEnvironment scene,
    CheckerFindings findings,
    FaultLog faults,
    List<LeaderLog.Reign> reigns,
    ActiveIntervals beliefs,
    WatchChecker deliveries,
    PolicyChecker policy,
    CleanStopChecker stops,
    Workloads loads,
    ResourceLeakChecker resources,
    int storms,
    long longestRepairNanos,
    boolean whole,
    long durationNanos,
    double latestMillis) {
  /**
   * Returns how often a slot got a new lease after its first one, for the same or another holder.
   */
  long handovers() {
    return beliefs.slots().stream().mapToLong(s -> beliefs.tenures(s).size() - 1L).sum();
  }

  /**
   * Returns the longest time that a slot had no active member. All-active groups are excluded,
   * because their slots come and go with the members. So are groups in which a slot may wait for an
   * operator.
   */
  long longestGapNanos() {
    Set<String> missed =
        scene.teams().stream()
            .filter(team -> team.mode() != Mode.MODE_ALL_ACTIVE && !team.mayWaitForOperator())
            .map(GroupPlan::name)
            .collect(Collectors.toSet());
    return beliefs.slots().stream()
        .filter(slot -> missed.contains(slot.group()))
        .mapToLong(beliefs::longestGapNanos)
        .max()
        .orElse(0);
  }
}
