package io.baton.health.problem;

import io.baton.health.AmountText;
import io.baton.health.TimeText;
import io.baton.proto.v1.CoordinatorCondition;
import io.baton.proto.v1.MeasuredRange;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/**
 * Checks that the wall clocks agree, and that the monotonic clocks run at the same rate, whether
 * the leader or {@code baton doctor} has compared them with its own.
 *
 * <p>A reading is only as precise as its round trip, so each measurement is a range. A problem is
 * reported only if it holds for the whole range, so a slow network or machine causes no false
 * alarms.
 */
public final class ClockRules {
  private static final double MAX_OFFSET_MILLIS = 1_000;

  /**
   * Half of the drift that leases tolerate between two machines, because one clock may be fast and
   * another slow.
   */
  public static final double MAX_RATE_PERCENT = 0.5;

  private ClockRules() {}

  static void check(ProblemFacts facts, Consumer<Problem> found) {
    Map<String, MeasuredRange> offsets =
        new LinkedHashMap<>(
            Map.of(facts.status().getAnsweredBy(), MeasuredRange.getDefaultInstance()));
    Map<String, MeasuredRange> rates = new LinkedHashMap<>(offsets);
    for (CoordinatorCondition report : facts.currentReports()) {
      if (report.getClocks().hasAheadMillis()) {
        offsets.put(report.getCoordinatorId(), report.getClocks().getAheadMillis());
      }
      if (report.getClocks().hasFasterPercent()) {
        rates.put(report.getCoordinatorId(), report.getClocks().getFasterPercent());
      }
    }
    checkOffsets(offsets).forEach(found);
    checkRates(rates).forEach(found);
  }

  /** Checks the wall clocks, by machine. The first entry must be the observer's, which is zero. */
  public static List<Problem> checkOffsets(Map<String, MeasuredRange> aheadMillis) {
    return findOutliers(aheadMillis, MAX_OFFSET_MILLIS, ClockRules::offsetProblem);
  }

  /** Checks the monotonic clocks in the same way. */
  public static List<Problem> checkRates(Map<String, MeasuredRange> fasterPercent) {
    return findOutliers(fasterPercent, MAX_RATE_PERCENT, ClockRules::rateProblem);
  }

  private interface ProblemFactory {
    Problem of(String machine, double ahead, String reference);
  }

  /**
   * Returns a problem for each clock that deviates from the reference clock. The reference is the
   * clock that agrees with the most others, or the first such clock in a tie.
   */
  private static List<Problem> findOutliers(
      Map<String, MeasuredRange> ranges, double tolerance, ProblemFactory factory) {
    ToLongFunction<MeasuredRange> agreeing =
        one -> ranges.values().stream().filter(other -> agree(one, other, tolerance)).count();
    // A wide range agrees with every clock, so as the reference it would hide outliers.
    Map.Entry<String, MeasuredRange> referenceClock =
        ranges.entrySet().stream()
            .filter(each -> each.getValue().getHigh() - each.getValue().getLow() <= tolerance)
            .max(Comparator.comparingLong(each -> agreeing.applyAsLong(each.getValue())))
            .orElseThrow();
    return ranges.entrySet().stream()
        .filter(each -> !agree(each.getValue(), referenceClock.getValue(), tolerance))
        .map(each ->
            factory.of(
                each.getKey(),
                middle(each.getValue()) - middle(referenceClock.getValue()),
                referenceClock.getKey()))
        .toList();
  }

  private static Problem offsetProblem(String machine, double aheadMillis, String reference) {
    return Problem.of(
        ProblemCode.CLOCK_OFFSET,
        machine,
        "the wall clock of %s is %s %s that of %s"
            .formatted(
                machine,
                TimeText.span(Math.round(Math.abs(aheadMillis))),
                aheadMillis > 0 ? "ahead of" : "behind",
                reference),
        Remedy.advice(
            "run NTP on "
                + machine
                + "; certificates and history timestamps depend on the wall clock, but leases do not"));
  }

  private static Problem rateProblem(String machine, double fasterPercent, String reference) {
    return Problem.of(
        ProblemCode.CLOCK_RATE,
        machine,
        "the monotonic clock of %s runs %s %s than that of %s; at 1 %% or more, two members may be active at once"
            .formatted(
                machine,
                AmountText.percent(Math.abs(fasterPercent)),
                fasterPercent > 0 ? "faster" : "slower",
                reference),
        Remedy.advice(
            "limit the slew rate of the time service on "
                + machine
                + " (chrony: maxslewrate 1000), and check its clock source"));
  }

  private static boolean agree(MeasuredRange one, MeasuredRange other, double tolerance) {
    return one.getLow() - other.getHigh() <= tolerance
        && other.getLow() - one.getHigh() <= tolerance;
  }

  private static double middle(MeasuredRange range) {
    return (range.getLow() + range.getHigh()) / 2;
  }
}
