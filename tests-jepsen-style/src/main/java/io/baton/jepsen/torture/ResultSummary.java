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

  private final TortureResult outcome;

  ResultSummary(TortureResult outcome) {
    this.outcome = outcome;
  }

  /** Returns the result of every checker. */
  List<CheckSummary> checks() {
    boolean exclusion = outcome.options().has(Workload.EXCLUSION);
    boolean linear = outcome.options().has(Workload.LINEARIZABILITY);
    boolean watch = outcome.options().has(Workload.WATCH);
    boolean weak = outcome.options().isWeak();
    int storms = outcome.storms();
    return List.of(
        exclusion && weak
            ? CheckSummary.skipped(
                TortureRun.EXCLUSION, "clocks exceeded the drift bound, so only fencing is checked")
            : check(
                exclusion,
                TortureRun.EXCLUSION,
                "times that a member found its lease valid on its own clock",
                outcome.beliefs().count(),
                storms),
        check(
            exclusion, TortureRun.FENCE, "leases under which a database was written", tenures(), 1),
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
            outcome.loads().judged(),
            storms),
        check(
            linear,
            TortureRun.STALE_READS,
            "reads pinned to one coordinator",
            outcome.loads().reads(),
            storms),
        check(watch, TortureRun.EPOCHS, "grants in the history", outcome.deliveries().grants(), 1),
        check(
            watch,
            TortureRun.WATCH,
            "events delivered to watchers",
            outcome.deliveries().delivered(),
            storms),
        check(
            watch,
            TortureRun.POLICY,
            "grants and revocations in the history",
            outcome.policy().judged(),
            1),
        check(
            watch,
            TortureRun.STOPS,
            "stops that the history records as clean",
            outcome.stops().clean(),
            0),
        check(
            watch && linear,
            TortureRun.LOST,
            "acknowledged changes looked up in the history",
            outcome.deliveries().acknowledged(),
            storms),
        check(true, TortureRun.PROGRESS, "times that the cluster had to recover", storms, 1),
        check(
            true,
            TortureRun.AGENTS,
            "times that a member had to recover",
            (long) storms * outcome.scene().members().size(),
            1),
        check(
            true,
            TortureRun.REPLICAS,
            "coordinators whose state was compared at the end",
            outcome.whole() ? outcome.scene().coordinators().present().size() : 0,
            1),
        check(
            true,
            TortureRun.RESOURCES,
            "samples of a process's resource usage",
            outcome.resources().looks(),
            1),
        check(
            true,
            TortureRun.PROCESSES,
            "processes monitored; %d expected exits"
                .formatted(outcome.scene().deaths().explained()),
            (long) outcome.scene().cluster().size() + outcome.scene().members().size(),
            1),
        check(true, TortureRun.FAULTS, "faults injected", outcome.faults().count(), storms),
        check(
            true, TortureRun.HARNESS, "storms checked for errors in the test harness", storms, 1));
  }

  private long tenures() {
    return outcome.beliefs().slots().stream()
        .mapToLong(slot -> outcome.beliefs().tenures(slot).size())
        .sum();
  }

  private long activations() {
    return outcome.scene().members().stream()
        .flatMap(member -> member.lives().stream())
        .flatMap(life -> life.events().stream())
        .filter(event -> event.kind() == AgentEvent.Kind.ACTIVATING)
        .count();
  }

  private String overlaps() {
    List<ActiveIntervals.Overlap> overlaps = outcome.beliefs().overlaps();
    long longest = overlaps.stream().mapToLong(ActiveIntervals.Overlap::nanos).max().orElse(0);
    return overlaps.isEmpty() ? "0" : "%d, up to %.0f ms".formatted(overlaps.size(), longest / 1e6);
  }

  /**
   * Returns the result of one checker.
   *
   * @param wanted whether the workload that the checker needs was enabled
   */
  private CheckSummary check(boolean wanted, String name, String what, long count, long least) {
    int found = outcome.findings().count(name);
    return wanted || found > 0
        ? CheckSummary.judged(name, what, count, least, found)
        : CheckSummary.skipped(name, what);
  }

  private String operators() {
    Map<String, Integer> decisions = outcome.policy().decisions();
    return outcome.options().has(Workload.WATCH)
        ? decisions.isEmpty() ? "none" : counts(decisions)
        : "not known without --workload watch";
  }

  private static String counts(Map<String, Integer> counts) {
    return counts.entrySet().stream()
        .map(e -> e.getKey() + " " + e.getValue())
        .collect(Collectors.joining(", "));
  }

  /** Returns the summary lines of the report. */
  List<SummaryLine> facts(String network, NemesisSelection choice) {
    boolean writes = outcome.options().has(Workload.EXCLUSION);
    return List.of(
        new SummaryLine("run", outcome.options().words()),
        new SummaryLine("groups", GroupPlans.words(outcome.scene().teams())),
        new SummaryLine("network", network),
        new SummaryLine(
            "skipped", choice.skipped().isEmpty() ? "none" : String.join("; ", choice.skipped())),
        new SummaryLine("duration", "%.1f min".formatted(outcome.durationNanos() / 60e9)),
        new SummaryLine(
            "operations",
            "%d client operations, %d pinned reads, %d writes"
                .formatted(
                    outcome.loads().operations(),
                    outcome.loads().reads(),
                    outcome.beliefs().count())),
        new SummaryLine("faults", outcome.faults().count() + " in " + outcome.storms() + " storms"),
        new SummaryLine("faults by kind", counts(outcome.faults().counts())),
        new SummaryLine("grants by cause", counts(outcome.policy().causes())),
        new SummaryLine("planned handovers", counts(outcome.stops().counts())),
        new SummaryLine("failovers left to operators", operators()),
        new SummaryLine(
            "leader changes", Integer.toString(Math.max(0, outcome.reigns().size() - 1))),
        new SummaryLine(
            "lease changes", writes ? Long.toString(outcome.handovers()) : NOT_MEASURED),
        new SummaryLine(
            "longest gap without an active member",
            writes ? "%.1f s".formatted(outcome.longestGapNanos() / 1e9) : NOT_MEASURED),
        new SummaryLine("overlaps", writes ? overlaps() : NOT_MEASURED),
        new SummaryLine(
            "stale writes that reached the fence",
            writes ? outcome.scene().fencing().words() : NOT_MEASURED),
        new SummaryLine(
            "watches interrupted by compaction", Long.toString(outcome.loads().compactions())),
        new SummaryLine("longest recovery", "%.1f s".formatted(outcome.longestRepairNanos() / 1e9)),
        new SummaryLine(
            "maximum harness scheduling delay", "%.0f ms".formatted(outcome.latestMillis())),
        new SummaryLine("peak usage of a coordinator", outcome.resources().most()));
  }
}
