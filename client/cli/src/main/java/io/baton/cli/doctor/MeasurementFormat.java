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

/** Measurements in words. */
final class MeasurementFormat {
  private static final int NAMED = 3;

  private MeasurementFormat() {}

  /** The middle one, which a single pause does not move; there is at least one. */
  static long median(List<Long> values) {
    return values.stream().sorted().toList().get((values.size() - 1) / 2);
  }

  /** {@code 0.4 ms}, {@code 306 ms}, {@code 2.23 s}. */
  static String micros(long micros) {
    return micros < 10_000
        ? String.format(Locale.ROOT, "%.1f ms", micros / 1_000.0)
        : TimeFormats.span(micros / 1_000);
  }

  /** {@code 200 MB}, {@code 53 GB}. */
  static String bytes(long bytes) {
    return bytes < 10L << 30 ? (bytes >> 20) + " MB" : (bytes >> 30) + " GB";
  }

  /** {@code 1 group}, {@code 2 groups}. */
  static String count(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }

  /** The first few, and how many more there are. */
  static String some(List<String> names) {
    return names.size() <= NAMED
        ? String.join(", ", names)
        : String.join(", ", names.subList(0, NAMED)) + " and " + (names.size() - NAMED) + " more";
  }

  /** Who has which value: {@code 0.1.0 (n3), 0.2.0 (n1, n2)}. */
  static String byValue(SortedMap<String, String> valueById) {
    Map<String, List<String>> ids = new TreeMap<>();
    valueById.forEach((id, value) -> ids.computeIfAbsent(value, any -> new ArrayList<>()).add(id));
    return ids.entrySet().stream()
        .map(each -> each.getKey() + " (" + String.join(", ", each.getValue()) + ")")
        .collect(Collectors.joining(", "));
  }

  static boolean differ(SortedMap<String, String> valueById) {
    return Set.copyOf(valueById.values()).size() > 1;
  }
}
