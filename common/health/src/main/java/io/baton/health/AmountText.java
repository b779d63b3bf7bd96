package io.baton.health;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Formats sizes, latencies and lists in the descriptions of problems. */
public final class AmountText {
  private static final int MAX_NAMES = 3;

  private AmountText() {}

  /** Formats a duration, for example as {@code 0.4 ms}, {@code 306 ms} or {@code 2.23 s}. */
  public static String micros(long micros) {
    return micros < 10_000
        ? String.format(Locale.ROOT, "%.1f ms", micros / 1_000.0)
        : TimeText.span(micros / 1_000);
  }

  /** Formats a size, for example as {@code 200 MB} or {@code 53 GB}. */
  public static String bytes(long bytes) {
    return bytes < 10L << 30 ? (bytes >> 20) + " MB" : (bytes >> 30) + " GB";
  }

  /** Lists the first few names, followed by the number of omitted names. */
  public static String abbreviate(List<String> names) {
    return names.size() <= MAX_NAMES
        ? String.join(", ", names)
        : String.join(", ", names.subList(0, MAX_NAMES))
            + " and "
            + (names.size() - MAX_NAMES)
            + " more";
  }

  /** Groups the ids by value, for example as {@code 0.1.0 (n3), 0.2.0 (n1, n2)}. */
  public static String byValue(SortedMap<String, String> valueById) {
    Map<String, List<String>> ids = new TreeMap<>();
    valueById.forEach((id, value) -> ids.computeIfAbsent(value, any -> new ArrayList<>()).add(id));
    return ids.entrySet().stream()
        .map(each -> each.getKey() + " (" + String.join(", ", each.getValue()) + ")")
        .collect(Collectors.joining(", "));
  }

  /** Formats a percentage, for example as {@code 0.7 %}. */
  public static String percent(double percent) {
    return String.format(Locale.ROOT, "%.1f %%", percent);
  }
}
