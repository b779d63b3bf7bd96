package io.baton.cli.timeline;

import io.baton.cli.text.SlotRanges;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * A list of holder changes, in which slots that moved between the same members at about the same
 * time are merged into one entry.
 */
record ChangeList(List<MergedChange> entries) {
  /** Changes that were merged, such as those of a crash or a rebalance that moves many slots. */
  record MergedChange(ActiveChange first, TreeSet<Integer> slots, long freeMillis) {
    String ranges() {
      return SlotRanges.of(slots);
    }
  }

  /**
   * Merges the changes, which must be in chronological order.
   *
   * @param windowMillis the time window within which changes are merged
   */
  static ChangeList of(List<ActiveChange> changes, long windowMillis) {
    List<MergedChange> entries = new ArrayList<>();
    for (ActiveChange change : changes) {
      int mergeIndex = entry(entries, change, windowMillis);
      if (mergeIndex < 0) {
        TreeSet<Integer> slots = new TreeSet<>(List.of(change.slot()));
        entries.add(new MergedChange(change, slots, change.freeMillis()));
      } else {
        MergedChange old = entries.get(mergeIndex);
        old.slots().add(change.slot());
        long free = Math.max(old.freeMillis(), change.freeMillis());
        entries.set(mergeIndex, new MergedChange(old.first(), old.slots(), free));
      }
    }
    return new ChangeList(entries);
  }

  /** Returns the index of the entry that the change can be merged into, or -1 if there is none. */
  private static int entry(List<MergedChange> entries, ActiveChange change, long windowMillis) {
    for (int index = entries.size() - 1; index >= 0; index--) {
      MergedChange entry = entries.get(index);
      if (change.atMillis() - entry.first().atMillis() >= windowMillis) {
        return -1;
      }
      if (canMerge(entry, change)) {
        return index;
      }
    }
    return -1;
  }

  private static boolean canMerge(MergedChange entry, ActiveChange change) {
    ActiveChange first = entry.first();
    return first.from().equals(change.from())
        && first.to().equals(change.to())
        && first.cause() == change.cause()
        && first.stop() == change.stop()
        && !entry.slots().contains(change.slot());
  }
}
