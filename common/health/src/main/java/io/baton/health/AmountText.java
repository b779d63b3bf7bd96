package io.baton.health;

import java.util.List;
import java.util.Locale;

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
}
