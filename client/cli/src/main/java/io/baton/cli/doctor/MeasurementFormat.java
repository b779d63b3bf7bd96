package io.baton.cli.doctor;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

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
