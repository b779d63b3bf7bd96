package io.baton.cli.text;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;

/** Formats a set of slots as ranges. */
public final class SlotRanges {
  /** The maximum number of ranges to list. */
  private static final int MAX_RANGES = 4;

  private SlotRanges() {}

  /**
   * Returns text such as {@code 3} or {@code 0-17,40}. If there are many ranges, returns the first
   * few and the number of slots.
   */
  public static String of(SortedSet<Integer> slots) {
    List<String> ranges = new ArrayList<>();
    int first = -1;
    int last = -1;
    for (int slot : slots) {
      if (last >= 0 && slot != last + 1) {
        ranges.add(range(first, last));
        first = slot;
      }
      first = first < 0 ? slot : first;
      last = slot;
    }
    if (last >= 0) {
      ranges.add(range(first, last));
    }
    return ranges.size() <= MAX_RANGES
        ? String.join(",", ranges)
        : String.join(",", ranges.subList(0, MAX_RANGES)) + ",... (" + slots.size() + " slots)";
  }

  private static String range(int first, int last) {
    return first == last ? Integer.toString(first) : first + "-" + last;
  }
}
