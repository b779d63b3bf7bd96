package io.baton.jepsen.checker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Records the intervals in which members considered themselves active, based on their own writes.
 * Checks guarantee 1: a slot never has two active members at the same time.
 *
 * <p>All times are {@link System#nanoTime} values of this process. Thread-safe.
 */
public final class ActiveIntervals {
  /**
   * The interval in which a member considered its lease valid.
   *
   * @param fromNanos the first time that the member found the lease valid
   * @param untilNanos the last time that the member found the lease valid
   */
  public record Tenure(SlotName slot, String member, long epoch, long fromNanos, long untilNanos) {
    private Tenure at(long nanos) {
      return new Tenure(
          slot, member, epoch, Math.min(fromNanos, nanos), Math.max(untilNanos, nanos));
    }

    private String words() {
      return member + " under epoch " + epoch;
    }
  }

  /**
   * A period in which two members were active in one slot. It lasts from the first write under the
   * newer lease to the last write under the older lease.
   */
  public record Overlap(Tenure older, Tenure newer) {
    /** Returns the length of the overlap in nanoseconds. */
    public long nanos() {
      return older.untilNanos() - newer.fromNanos();
    }

    /** Returns a description for the report. */
    public String words() {
      return "%s and %s were active for %s at the same time, for %.1f ms"
          .formatted(older.words(), newer.words(), newer.slot(), nanos() / 1e6);
    }
  }

  private final long toleranceNanos;
  private final Map<SlotName, TreeMap<Long, Tenure>> tenures = new HashMap<>();
  private final List<String> shared = new ArrayList<>();
  private long count;

  /**
   * Creates an empty record.
   *
   * @param toleranceNanos the maximum error when times from different processes are compared
   */
  public ActiveIntervals(long toleranceNanos) {
    this.toleranceNanos = toleranceNanos;
  }

  /** Records that the member considered its lease valid at the given time. */
  public synchronized void believed(SlotName slot, String member, long epoch, long nanos) {
    count++;
    TreeMap<Long, Tenure> ofSlot = tenures.computeIfAbsent(slot, s -> new TreeMap<>());
    Tenure tenure = ofSlot.get(epoch);
    if (tenure == null) {
      ofSlot.put(epoch, new Tenure(slot, member, epoch, nanos, nanos));
    } else if (tenure.member().equals(member)) {
      ofSlot.put(epoch, tenure.at(nanos));
    } else {
      shared.add(tenure.words() + ": " + member + " used the same epoch");
    }
  }

  /** Returns the number of times that a member was recorded as active. */
  public synchronized long count() {
    return count;
  }

  /** Returns the slot's intervals, ordered by epoch. */
  public synchronized List<Tenure> tenures(SlotName slot) {
    return List.copyOf(tenures.getOrDefault(slot, new TreeMap<>()).values());
  }

  /** Returns all slots that have at least one interval. */
  public synchronized Set<SlotName> slots() {
    return Set.copyOf(tenures.keySet());
  }

  /** Describes each case in which two members used the same epoch. */
  public synchronized List<String> shared() {
    return List.copyOf(shared);
  }

  /** Returns all overlaps. Those of one slot are ordered by the epoch of the newer lease. */
  public synchronized List<Overlap> overlaps() {
    List<Overlap> overlaps = new ArrayList<>();
    for (TreeMap<Long, Tenure> ofSlot : tenures.values()) {
      Tenure latest = null;
      for (Tenure tenure : ofSlot.values()) {
        if (latest != null && latest.untilNanos() - tenure.fromNanos() > toleranceNanos) {
          overlaps.add(new Overlap(latest, tenure));
        }
        if (latest == null || tenure.untilNanos() - latest.untilNanos() > 0) {
          latest = tenure;
        }
      }
    }
    return overlaps;
  }

  /** Returns the longest time between two consecutive intervals of the slot. */
  public synchronized long longestGapNanos(SlotName slot) {
    long longest = 0;
    Tenure before = null;
    for (Tenure tenure : tenures.getOrDefault(slot, new TreeMap<>()).values()) {
      if (before != null) {
        longest = Math.max(longest, tenure.fromNanos() - before.untilNanos());
      }
      before = tenure;
    }
    return longest;
  }
}
