package io.baton.cli.doctor;

import io.baton.health.problem.Area;
import io.baton.health.problem.Problem;
import io.baton.health.problem.ProblemCode;
import io.baton.health.problem.Remedy;
import io.baton.health.problem.Severity;
import io.baton.operator.internal.TimeFormats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Checks that the wall clocks agree, and that the monotonic clocks run at the same rate.
 *
 * <p>A reading is only as precise as its round trip, so each measurement is a range. A finding is
 * reported only if it holds for the whole range, so a slow network causes no false findings.
 */
final class ClockCheck {
  private static final String THIS_MACHINE = "this machine";
  private static final double MAX_OFFSET_MILLIS = 1_000;

  /**
   * Half of the drift that leases tolerate between two machines, because one clock may be fast and
   * another slow.
   */
  private static final double MAX_RATE_PERCENT = 0.5;

  private ClockCheck() {}

  /** An interval that contains the true value. */
  private record Range(double low, double high) {
    double middle() {
      return (low + high) / 2;
    }

    boolean isWithin(double tolerance, Range other) {
      return low - other.high <= tolerance && other.low - high <= tolerance;
    }
  }

  static CheckReport of(ClusterFacts facts) {
    Map<String, Range> offsets = ranges(facts, ClockCheck::offsetMillis);
    Map<String, Range> rates = ranges(facts, ClockCheck::fasterPercent);
    List<Problem> rateFindings = findOutliers(rates, MAX_RATE_PERCENT, ClockCheck::rateFinding);
    List<Problem> findings =
        new ArrayList<>(findOutliers(offsets, MAX_OFFSET_MILLIS, ClockCheck::offsetFinding));
    findings.addAll(rateFindings);
    String measured =
        offsets.size() < 2
            ? ""
            : "wall clocks at most "
                + TimeFormats.span((long) Math.ceil(spread(offsets)))
                + " apart";
    if (rates.size() > 1) {
      measured +=
          rateFindings.isEmpty() && spread(rates) > 2 * MAX_RATE_PERCENT
              ? "; rates not checked, because slow responses leave an uncertainty of %s"
                  .formatted(percent(spread(rates)))
              : ", rates within " + percent(spread(rates));
    }
    return new CheckReport(Area.CLOCKS, measured, findings);
  }

  /** Returns each clock's range relative to this machine, which is the first entry. */
  private static Map<String, Range> ranges(
      ClusterFacts facts, Function<List<ClockReading>, Optional<Range>> range) {
    Map<String, Range> ranges = new LinkedHashMap<>(Map.of(THIS_MACHINE, new Range(0, 0)));
    for (CoordinatorFacts each : facts.examinations()) {
      range.apply(each.clocks()).ifPresent(found -> ranges.put(each.id(), found));
    }
    return ranges;
  }

  private static Optional<Range> offsetMillis(List<ClockReading> readings) {
    return readings.stream()
        .min(Comparator.comparingLong(ClockReading::roundTripNanos))
        .map(
            best -> {
              double upperBound = (double) (best.wallMillis() - best.sentWallMillis());
              return new Range(upperBound - best.roundTripNanos() / 1e6, upperBound);
            });
  }

  private static Optional<Range> fasterPercent(List<ClockReading> readings) {
    List<ClockReading> known =
        readings.stream().filter(each -> each.monotonicNanos().isPresent()).toList();
    if (known.size() < 2) {
      return Optional.empty();
    }
    ClockReading first = known.get(0);
    ClockReading last = known.get(known.size() - 1);
    long remoteNanos = last.monotonicNanos().getAsLong() - first.monotonicNanos().getAsLong();
    long longest = last.receivedNanos() - first.sentNanos();
    long shortest = last.sentNanos() - first.receivedNanos();
    return Optional.of(
        new Range(100.0 * remoteNanos / longest - 100, 100.0 * remoteNanos / shortest - 100));
  }

  private interface FindingFactory {
    Problem of(String machine, double ahead, String reference);
  }

  /**
   * Returns a finding for each clock that deviates from the reference clock. The reference is the
   * clock that agrees with the most others, or the first such clock in a tie.
   */
  private static List<Problem> findOutliers(
      Map<String, Range> ranges, double tolerance, FindingFactory factory) {
    ToLongFunction<Range> agreeing =
        one -> ranges.values().stream().filter(other -> one.isWithin(tolerance, other)).count();
    // A wide range agrees with every clock, so as the reference it would hide outliers.
    Map.Entry<String, Range> referenceClock =
        ranges.entrySet().stream()
            .filter(each -> each.getValue().high() - each.getValue().low() <= tolerance)
            .max(Comparator.comparingLong(each -> agreeing.applyAsLong(each.getValue())))
            .orElseThrow();
    return ranges.entrySet().stream()
        .filter(each -> !each.getValue().isWithin(tolerance, referenceClock.getValue()))
        .map(
            each ->
                factory.of(
                    each.getKey(),
                    each.getValue().middle() - referenceClock.getValue().middle(),
                    referenceClock.getKey()))
        .toList();
  }

  private static double spread(Map<String, Range> ranges) {
    return ranges.values().stream().mapToDouble(Range::high).max().orElseThrow()
        - ranges.values().stream().mapToDouble(Range::low).min().orElseThrow();
  }

  private static Problem offsetFinding(String machine, double aheadMillis, String reference) {
    return Problem.of(
            ProblemCode.CLOCK_OFFSET,
            machine,
            "the wall clock of %s is %s %s that of %s"
                .formatted(
                    machine,
                    TimeFormats.span(Math.round(Math.abs(aheadMillis))),
                    aheadMillis > 0 ? "ahead of" : "behind",
                    reference),
            Remedy.advice(
                "run NTP on "
                    + machine
                    + "; certificates and history timestamps depend on the wall clock, but leases do not"))
        .withSeverity(machine.equals(THIS_MACHINE) ? Severity.NOTE : Severity.WARNING);
  }

  private static Problem rateFinding(String machine, double fasterPercent, String reference) {
    return Problem.of(
        ProblemCode.CLOCK_RATE,
        machine,
        "the monotonic clock of %s runs %s %s than that of %s; at 1 %% or more, two members may be active at once"
            .formatted(
                machine,
                percent(Math.abs(fasterPercent)),
                fasterPercent > 0 ? "faster" : "slower",
                reference),
        Remedy.advice(
            "limit the slew rate of the time service on "
                + machine
                + " (chrony: maxslewrate 1000), and check its clock source"));
  }

  private static String percent(double percent) {
    return String.format(Locale.ROOT, "%.1f %%", percent);
  }
}
