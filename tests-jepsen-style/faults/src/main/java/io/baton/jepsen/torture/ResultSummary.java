package io.baton.jepsen.torture;

import io.baton.jepsen.checker.ActiveIntervals;
import io.baton.jepsen.cluster.AgentEvent;
import io.baton.jepsen.environment.GroupPlans;
import io.baton.jepsen.report.CheckSummary;
import io.baton.jepsen.report.SummaryLine;
import io.baton.jepsen.torture.TortureOptions.Workload;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Builds the check results and summary lines of a run's report. Performs no I/O. */
final class ResultSummary {
  private static final String NOT_MEASURED = "not measured without --workload exclusion";

  private final TortureResult result;

  ResultSummary(TortureResult result) {
    this.result = result;
  }

  /** Returns the result of every checker. */
  List<CheckSummary> checks() {
    boolean exclusion = result.options().has(Workload.EXCLUSION);
    boolean linear = result.options().has(Workload.LINEARIZABILITY);
    boolean watch = result.options().has(Workload.WATCH);
    boolean beyondDriftBound = result.options().exceedsDriftBound();
    int storms = result.storms();
    return List.of(
        exclusion && beyondDriftBound
            ? CheckSummary.skipped(
                TortureRun.EXCLUSION, "clocks exceeded the drift bound, so only fencing is checked")
            : check(
                exclusion,
                TortureRun.EXCLUSION,
                "times that a member found its lease valid on its own clock",
                result.activeIntervals().count(),
                storms),
        check(
            exclusion,
            TortureRun.FENCE,
            "leases under which a database was written",
            activeIntervalCount(),
            1),
        check(
            true,
            TortureRun.CALLBACKS,
            "leases whose callback order was checked",
            activations(),
            1),
        check(
            linear,
            TortureRun.LINEARIZABILITY,
            "client operations checked",
            result.workloads().checkedCount(),
            storms),
        check(
            linear,
            TortureRun.STALE_READS,
            "reads pinned to one coordinator",
            result.workloads().reads(),
            storms),
        check(watch, TortureRun.EPOCHS, "grants in the history", result.watchChecker().grants(), 1),
        check(
            watch,
            TortureRun.WATCH,
            "events delivered to watchers",
            result.watchChecker().delivered(),
            storms),
        check(
            watch,
            TortureRun.CAUSES,
            "grants whose causes were checked",
            result.causes().grants().values().stream().mapToLong(Integer::longValue).sum(),
            1),
        check(
            watch && (result.stops().clean() > 0 || result.stops().expectsCleanStop()),
            TortureRun.STOPS,
            "stops that the history records as clean",
            result.stops().clean(),
            1),
        check(
            watch && linear,
            TortureRun.LOST,
            "acknowledged changes looked up in the history",
            result.watchChecker().acknowledged(),
            storms),
        check(
            exclusion,
            TortureRun.UPTIME,
            "leases checked for needless stops",
            activeIntervalCount(),
            1),
        check(
            result.expectsFailovers() || result.failovers().judgedCount() > 0,
            TortureRun.FAILOVERS,
            "of %d failovers had to be on time".formatted(result.failovers().failoverCount()),
            result.failovers().judgedCount(),
            1),
        check(result.options().incidents, TortureRun.INCIDENTS, "faults injected alone", storms, 1),
        check(true, TortureRun.PROGRESS, "times that the cluster had to recover", storms, 1),
        check(
            true,
            TortureRun.AGENTS,
            "times that a member had to recover",
            (long) storms * result.env().members().size(),
            1),
        check(
            true,
            TortureRun.REPLICAS,
            "coordinators whose state was compared at the end",
            result.recovered() ? result.env().coordinators().present().size() : 0,
            1),
        check(
            true,
            TortureRun.RESOURCES,
            "samples of a process's resource usage",
            result.resources().samples(),
            1),
        check(
            true,
            TortureRun.PROCESSES,
            "processes monitored; %d expected exits"
                .formatted(result.env().exits().expectedCount()),
            (long) result.env().cluster().size() + result.env().members().size(),
            1),
        check(true, TortureRun.FAULTS, "faults injected", result.faults().count(), storms),
        check(
            true, TortureRun.HARNESS, "storms checked for errors in the test harness", storms, 1));
  }

  private long activeIntervalCount() {
    return result.activeIntervals().slots().stream()
        .mapToLong(slot -> result.activeIntervals().intervals(slot).size())
        .sum();
  }

  private long activations() {
    return result.env().members().stream()
        .flatMap(member -> member.lifetimes().stream())
        .flatMap(life -> life.events().stream())
        .filter(event -> event.kind() == AgentEvent.Kind.ACTIVATING)
        .count();
  }

  private String longestGaps() {
    return result.env().groupPlans().stream()
        .map(group ->
            "%s %.1f s%s"
                .formatted(
                    group.name(),
                    result.longestGapNanos(group) / 1e9,
                    group.mayWaitForOperator() ? " (may wait for an operator)" : ""))
        .collect(Collectors.joining(", "));
  }

  private String overlaps() {
    List<ActiveIntervals.Overlap> overlaps = result.activeIntervals().overlaps();
    long longest = overlaps.stream().mapToLong(ActiveIntervals.Overlap::nanos).max().orElse(0);
    return overlaps.isEmpty() ? "0" : "%d, up to %.0f ms".formatted(overlaps.size(), longest / 1e6);
  }

  /**
   * Returns the result of one checker.
   *
   * @param enabled whether the run had the workload or the events that the checker needs
   */
  private CheckSummary check(
      boolean enabled, String name, String description, long count, long minCount) {
    int found = result.findings().count(name);
    return enabled || found > 0
        ? CheckSummary.of(name, description, count, minCount, found)
        : CheckSummary.skipped(name, description);
  }

  private static String counts(Map<String, Integer> counts) {
    return counts.entrySet().stream()
        .map(e -> e.getKey() + " " + e.getValue())
        .collect(Collectors.joining(", "));
  }

  /** Returns the summary lines of the report. */
  List<SummaryLine> summaryLines(String network, NemesisSelection selection) {
    boolean writes = result.options().has(Workload.EXCLUSION);
    return List.of(
        new SummaryLine("run", result.options().toCommandLine()),
        new SummaryLine("groups", GroupPlans.describe(result.env().groupPlans())),
        new SummaryLine("network", network),
        new SummaryLine(
            "skipped",
            selection.skipped().isEmpty() ? "none" : String.join("; ", selection.skipped())),
        new SummaryLine("duration", "%.1f min".formatted(result.durationNanos() / 60e9)),
        new SummaryLine(
            "operations",
            "%d client operations, %d pinned reads, %d writes"
                .formatted(
                    result.workloads().operations(),
                    result.workloads().reads(),
                    result.activeIntervals().count())),
        new SummaryLine("faults", result.faults().count() + " in " + result.storms() + " storms"),
        new SummaryLine("faults by kind", counts(result.faults().counts())),
        new SummaryLine("grants by cause", counts(result.causes().grants())),
        new SummaryLine("planned handovers", counts(result.stops().counts())),
        new SummaryLine(
            "leader changes", Integer.toString(Math.max(0, result.leaderTerms().size() - 1))),
        new SummaryLine("lease changes", writes ? Long.toString(result.handovers()) : NOT_MEASURED),
        new SummaryLine(
            "longest gap without an active member", writes ? longestGaps() : NOT_MEASURED),
        new SummaryLine(
            "lost roles by exemption", writes ? counts(result.uptime().verdicts()) : NOT_MEASURED),
        new SummaryLine(
            "failed holders by outcome",
            writes ? counts(result.failovers().outcomes()) : NOT_MEASURED),
        new SummaryLine("overlaps", writes ? overlaps() : NOT_MEASURED),
        new SummaryLine(
            "stale writes that reached the fence",
            writes ? result.env().fencing().describe() : NOT_MEASURED),
        new SummaryLine(
            "watches interrupted by compaction", Long.toString(result.workloads().compactions())),
        new SummaryLine(
            "longest recovery", "%.1f s".formatted(result.longestRecoveryNanos() / 1e9)),
        new SummaryLine(
            "maximum harness scheduling delay",
            "%.0f ms".formatted(result.maxSchedulingDelayMillis())),
        new SummaryLine(
            "processes starved by the machine",
            "%.1f%% of the time".formatted(100 * result.starvedShare())),
        new SummaryLine("peak usage of a coordinator", result.resources().peakUsage()));
  }
}
