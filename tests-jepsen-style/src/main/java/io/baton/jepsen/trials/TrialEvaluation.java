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
  private final List<String> broken = new ArrayList<>();
  private int warmUps;
  private int trials;

  public TrialEvaluation(TimeBounds bounds) {
    this.bounds = bounds;
  }

  /**
   * Adds the result of a warm-up trial, whose time is not counted, and returns the line to print.
   */
  String addWarmUp(TrialResult finding, double canaryMillis) {
    warmUps++;
    return line("warm-up " + warmUps, finding, canaryMillis, "not counted");
  }

  /** Adds the result of a trial, and returns the line to print. */
  public String add(TrialResult finding, double canaryMillis) {
    trials++;
    boolean counts = canaryMillis < QUIET_MILLIS;
    if (counts) {
      counted.add(finding.millis());
    }
    return line("trial " + trials, finding, canaryMillis, counts ? "counted" : "too busy to count");
  }

  private String line(String which, TrialResult finding, double canaryMillis, String counts) {
    finding.broken().forEach(what -> broken.add(which + ": " + what));
    return String.format(
        Locale.ROOT,
        "%-10s %8.1f ms  scheduling delay %5.1f ms  %s%s%s",
        which,
        finding.millis(),
        canaryMillis,
        counts,
        finding.note().isEmpty() ? "" : "  " + finding.note(),
        finding.broken().isEmpty() ? "" : "  VIOLATION: " + String.join("; ", finding.broken()));
  }

  /** Returns whether a guarantee was violated. */
  public boolean isBroken() {
    return !broken.isEmpty();
  }

  /** Returns the exit status for {@link Experiment#run}. */
  public int verdict() {
    if (isBroken()) {
      return Experiment.BROKEN;
    }
    if (counted.size() * 4 < trials * 3) {
      return Experiment.TOO_BUSY;
    }
    boolean within =
        median() <= (double) bounds.medianMillis() && maximum() <= (double) bounds.maximumMillis();
    return within ? Experiment.KEPT : Experiment.BROKEN;
  }

  /** Returns the summary lines to print after the last trial. */
  public List<String> summary() {
    List<String> lines = new ArrayList<>();
    lines.add(counted.isEmpty() ? "no trial counted" : times());
    broken.forEach(what -> lines.add("VIOLATION in " + what));
    lines.add(
        switch (verdict()) {
          case Experiment.KEPT -> "passed";
          case Experiment.TOO_BUSY -> "machine too busy to judge";
          default -> broken.isEmpty() ? "a time bound was exceeded" : "a guarantee was violated";
        });
    return lines;
  }

  private String times() {
    return String.format(
        Locale.ROOT,
        "median %.1f ms%s, maximum %.1f ms%s, %d of %d trials counted",
        median(),
        bound(bounds.medianMillis()),
        maximum(),
        bound(bounds.maximumMillis()),
        counted.size(),
        trials);
  }

  private static String bound(long millis) {
    return millis == TimeBounds.UNBOUNDED ? "" : " (at most " + millis + ")";
  }

  private double median() {
    List<Double> sorted = counted.stream().sorted().toList();
    int middle = sorted.size() / 2;
    if (sorted.isEmpty()) {
      return 0;
    }
    return sorted.size() % 2 == 1
        ? sorted.get(middle)
        : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
  }

  private double maximum() {
    return counted.stream().mapToDouble(Double::doubleValue).max().orElse(0);
  }
}
