package io.baton.jepsen.cluster;

import java.util.Collection;
import java.util.NavigableSet;
import java.util.StringJoiner;
import java.util.TreeSet;

/** Formats and parses sets of slots as ranges, such as {@code 0-3,7}. */
public final class SlotRangeFormat {
  private SlotRangeFormat() {}

  /** Formats a set of slots. An empty set yields an empty string. */
  public static String text(Collection<Integer> slots) {
    NavigableSet<Integer> left = new TreeSet<>(slots);
    StringJoiner ranges = new StringJoiner(",");
    while (!left.isEmpty()) {
      int first = left.first();
      int last = first;
      while (left.remove(last + 1)) {
        last++;
      }
      left.remove(first);
      ranges.add(first == last ? Integer.toString(first) : first + "-" + last);
    }
    return ranges.toString();
  }

  /**
   * Parses a set of slots.
   *
   * @throws NumberFormatException if the text does not have the format of {@link #text}
   */
  public static NavigableSet<Integer> parse(String text) {
    NavigableSet<Integer> slots = new TreeSet<>();
    for (String range : text.isEmpty() ? new String[0] : text.split(",", -1)) {
      String[] ends = range.split("-", 2);
      int last = Integer.parseInt(ends[ends.length - 1]);
      for (int slot = Integer.parseInt(ends[0]); slot <= last; slot++) {
        slots.add(slot);
      }
    }
    return slots;
  }
}
