package io.baton.jepsen.cluster;

import java.util.Collection;
import java.util.NavigableSet;
import java.util.StringJoiner;
import java.util.TreeSet;

/** Formats sets of slots as ranges, such as {@code 0-3,7}. */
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
}
