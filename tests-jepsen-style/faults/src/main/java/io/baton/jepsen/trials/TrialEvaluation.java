package io.baton.jepsen.trials;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Collects the trial results of one variant, and evaluates them. Guarantees must hold in every
 * trial, but a time counts only if the machine was quiet enough to measure it. Performs no I/O.
 */
public final class TrialEvaluation {
  /** The scheduling delay from which a trial's time is not counted. */
  public static final double QUIET_MILLIS = 50;

  private final TimeBounds bounds;
  private final List<Double> counted = new ArrayList<>();
  private final List<Double> baseline = new ArrayList<>();
  private final List<String> violations = new ArrayList<>();
  private int warmUps;
  private int trials;

  public TrialEvaluation(TimeBounds bounds) {
    this.bounds = bounds;
  }

  /**
   * Adds the result of a warm-up trial, whose time is not counted, and returns the line to print.
   */
  String addWarmUp(TrialResult result, double schedulingDelayMillis) {
    warmUps++;
    return line("warm-up " + warmUps, result, schedulingDelayMillis, "not counted");
  }

  /** Adds samples of the baseline, in milliseconds. The bounds are relative to their median. */
  public void addBaseline(List<Double> millis) {
    baseline.addAll(millis);
  }

  /** Adds the result of a trial, and returns the line to print. */
  public String add(TrialResult result, double schedulingDelayMillis) {
    trials++;
    boolean counts = schedulingDelayMillis < QUIET_MILLIS;
    if (counts) {
      counted.add(result.millis());
    }
    return line(
        "trial " + trials, result, schedulingDelayMillis, counts ? "counted" : "too busy to count");
  }

  private String line(
      String label, TrialResult result, double schedulingDelayMillis, String counts) {
    result.violations().forEach(violation -> violations.add(label + ": " + violation));
    return String.format(
        Locale.ROOT,
        "%-10s %8.1f ms  scheduling delay %5.1f ms  %s%s%s",
        label,
        result.millis(),
        schedulingDelayMillis,
        counts,
        result.note().isEmpty() ? "" : "  " + result.note(),
        result.violations().isEmpty()
            ? ""
            : "  VIOLATION: " + String.join("; ", result.violations()));
  }

  /** Returns whether a guarantee was violated. */
  public boolean hasViolations() {
    return !violations.isEmpty();
  }

  /** Returns the exit status for {@link Experiment#run}. */
  public int exitStatus() {
    if (hasViolations()) {
      return Experiment.FAILED;
    }
    if (counted.size() * 4 < trials * 3) {
      return Experiment.TOO_BUSY;
    }
    boolean within =
        median(counted) <= bounds.medianMillis(median(baseline))
            && maximum() <= bounds.maximumMillis(median(baseline));
    return within ? Experiment.PASSED : Experiment.FAILED;
  }

  /** Returns the summary lines to print after the last trial. */
  public List<String> summary() {
    List<String> lines = new ArrayList<>();
    lines.add(counted.isEmpty() ? "no trial counted" : times());
    violations.forEach(violation -> lines.add("VIOLATION in " + violation));
    lines.add(
        switch (exitStatus()) {
          case Experiment.PASSED -> "passed";
          case Experiment.TOO_BUSY -> "machine too busy to judge";
          default ->
              violations.isEmpty() ? "a time bound was exceeded" : "a guarantee was violated";
        });
    return lines;
  }

  private String times() {
    double baselineMillis = median(baseline);
    return String.format(
        Locale.ROOT,
        "median %.1f ms%s, maximum %.1f ms%s, %d of %d trials counted%s",
        median(counted),
        bound(bounds.medianMillis(baselineMillis)),
        maximum(),
        bound(bounds.maximumMillis(baselineMillis)),
        counted.size(),
        trials,
        baseline.isEmpty() ? "" : String.format(Locale.ROOT, "; baseline %.1f ms", baselineMillis));
  }

  private static String bound(double millis) {
    return Double.isInfinite(millis) ? "" : String.format(Locale.ROOT, " (at most %.0f)", millis);
  }

  private static double median(List<Double> millis) {
    return millis.isEmpty() ? 0 : MedianRatio.median(millis);
  }

  private double maximum() {
    return counted.stream().mapToDouble(Double::doubleValue).max().orElse(0);
  }
}
