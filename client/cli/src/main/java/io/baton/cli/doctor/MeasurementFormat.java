package io.baton.cli.doctor;

import io.baton.operator.internal.TimeFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Formats measurements for the doctor's report. */
final class MeasurementFormat {
  private static final int MAX_NAMES = 3;

  private MeasurementFormat() {}

  /** Returns the median, which a single pause does not distort. The list must not be empty. */
  static long median(List<Long> values) {
    return values.stream().sorted().toList().get((values.size() - 1) / 2);
  }

  /** Formats a duration, for example as {@code 0.4 ms}, {@code 306 ms} or {@code 2.23 s}. */
  static String micros(long micros) {
    return micros < 10_000
        ? String.format(Locale.ROOT, "%.1f ms", micros / 1_000.0)
        : TimeFormats.span(micros / 1_000);
  }

  /** Formats a size, for example as {@code 200 MB} or {@code 53 GB}. */
  static String bytes(long bytes) {
    return bytes < 10L << 30 ? (bytes >> 20) + " MB" : (bytes >> 30) + " GB";
  }

  /** Formats a count with its noun, for example as {@code 1 group} or {@code 2 groups}. */
  static String count(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }

  /** Lists the first few names, followed by the number of omitted names. */
  static String abbreviate(List<String> names) {
    return names.size() <= MAX_NAMES
        ? String.join(", ", names)
        : String.join(", ", names.subList(0, MAX_NAMES))
            + " and "
            + (names.size() - MAX_NAMES)
            + " more";
  }

  /** Groups the ids by value, for example as {@code 0.1.0 (n3), 0.2.0 (n1, n2)}. */
  static String byValue(SortedMap<String, String> valueById) {
    Map<String, List<String>> ids = new TreeMap<>();
    valueById.forEach((id, value) -> ids.computeIfAbsent(value, any -> new ArrayList<>()).add(id));
    return ids.entrySet().stream()
        .map(each -> each.getKey() + " (" + String.join(", ", each.getValue()) + ")")
        .collect(Collectors.joining(", "));
  }

  static boolean hasDifferentValues(SortedMap<String, String> valueById) {
    return Set.copyOf(valueById.values()).size() > 1;
  }
}
