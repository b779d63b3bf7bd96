package io.baton.cli.doctor;

import io.baton.health.AmountText;
import io.baton.health.ClockReading;
import io.baton.health.problem.Area;
import io.baton.health.problem.ClockRules;
import io.baton.health.problem.Problem;
import io.baton.health.problem.Severity;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.MeasuredRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Compares the coordinators' clocks with those of this machine. */
final class ClockCheck {
  private static final String THIS_MACHINE = "this machine";

  private ClockCheck() {}

  static CheckReport of(ClusterFacts facts) {
    Map<String, MeasuredRange> offsets = ranges(facts, ClockCheck::offsetMillis);
    Map<String, MeasuredRange> rates = ranges(facts, ClockCheck::fasterPercent);
    List<Problem> rateFindings = ClockRules.checkRates(rates);
    List<Problem> findings = new ArrayList<>();
    for (Problem offset : ClockRules.checkOffsets(offsets)) {
      findings.add(
          offset.subject().equals(THIS_MACHINE) ? offset.withSeverity(Severity.NOTE) : offset);
    }
    findings.addAll(rateFindings);
    String measured =
        offsets.size() < 2
            ? ""
            : "wall clocks at most "
                + TimeFormats.span((long) Math.ceil(spread(offsets)))
                + " apart";
    if (rates.size() > 1) {
      measured +=
          rateFindings.isEmpty() && spread(rates) > 2 * ClockRules.MAX_RATE_PERCENT
              ? "; rates not checked, because slow responses leave an uncertainty of %s"
                  .formatted(AmountText.percent(spread(rates)))
              : ", rates within " + AmountText.percent(spread(rates));
    }
    return new CheckReport(Area.CLOCKS, measured, findings);
  }

  /** Returns each clock's range relative to this machine, which is the first entry. */
  private static Map<String, MeasuredRange> ranges(
      ClusterFacts facts, Function<List<ClockReading>, Optional<MeasuredRange>> range) {
    Map<String, MeasuredRange> ranges =
        new LinkedHashMap<>(Map.of(THIS_MACHINE, MeasuredRange.getDefaultInstance()));
    for (CoordinatorFacts each : facts.examinations()) {
      range.apply(each.clocks()).ifPresent(found -> ranges.put(each.id(), found));
    }
    return ranges;
  }

  private static Optional<MeasuredRange> offsetMillis(List<ClockReading> readings) {
    return readings.stream()
        .min(Comparator.comparingLong(ClockReading::roundTripNanos))
        .map(ClockReading::aheadMillis);
  }

  private static Optional<MeasuredRange> fasterPercent(List<ClockReading> readings) {
    if (readings.size() < 2) {
      return Optional.empty();
    }
    return Optional.of(readings.get(readings.size() - 1).fasterPercentSince(readings.get(0)));
  }

  private static double spread(Map<String, MeasuredRange> ranges) {
    return ranges.values().stream().mapToDouble(MeasuredRange::getHigh).max().orElseThrow()
        - ranges.values().stream().mapToDouble(MeasuredRange::getLow).min().orElseThrow();
  }
}
