package io.baton.cli.doctor;

import java.util.List;

/** Formats measurements for the doctor's report. */
final class MeasurementFormat {
  private MeasurementFormat() {}

  /** Returns the median, which a single pause does not distort. The list must not be empty. */
  static long median(List<Long> values) {
    return values.stream().sorted().toList().get((values.size() - 1) / 2);
  }

  /** Formats a count with its noun, for example as {@code 1 group} or {@code 2 groups}. */
  static String count(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }
}
