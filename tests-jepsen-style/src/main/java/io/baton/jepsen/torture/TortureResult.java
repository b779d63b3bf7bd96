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
 * What a run came to.
 *
 * @param whole whether the cluster was whole after the last storm
 * @param longestRepairNanos from the end of a storm until everything was whole
 * @param durationNanos of the whole run
 * @param latestMillis how late the suite itself woke at the worst, by what the machine had to do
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
  /** How often a slot's lease went from one holder to another, or was given anew. */
  long handovers() {
    return beliefs.slots().stream().mapToLong(s -> beliefs.tenures(s).size() - 1L).sum();
  }

  /**
   * Where all are active, slots come and go with members: nobody misses one. Nor where a slot waits
   * for an operator.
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
