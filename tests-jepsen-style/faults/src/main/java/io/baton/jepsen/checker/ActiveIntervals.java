package io.baton.jepsen.checker;

import io.baton.testing.checks.RunsOnce;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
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
  public record Interval(
      SlotName slot, String member, long epoch, long fromNanos, long untilNanos) {
    private Interval extendedTo(long nanos) {
      return new Interval(
          slot, member, epoch, Math.min(fromNanos, nanos), Math.max(untilNanos, nanos));
    }

    private RunsOnce.Period period() {
      return new RunsOnce.Period(member, epoch, fromNanos, untilNanos);
    }

    private String describe() {
      return member + " under epoch " + epoch;
    }
  }

  /**
   * A period in which two members were active in one slot. It lasts from the first write under the
   * newer lease to the last write under the older lease.
   */
  public record Overlap(Interval older, Interval newer) {
    /** Returns the length of the overlap in nanoseconds. */
    public long nanos() {
      return older.untilNanos() - newer.fromNanos();
    }

    /** Returns a description for the report. */
    public String describe() {
      return "%s and %s were active for %s at the same time, for %.1f ms"
          .formatted(older.describe(), newer.describe(), newer.slot(), nanos() / 1e6);
    }
  }

  /** A member that works writes far more often than this. */
  private static final long MAX_STEP_NANOS = 500_000_000;

  private final long toleranceNanos;
  private final Map<SlotName, TreeMap<Long, Interval>> intervals = new HashMap<>();
  private final Map<SlotName, List<Interval>> spells = new HashMap<>();
  private final List<String> sharedEpochs = new ArrayList<>();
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
  public synchronized void recordActive(SlotName slot, String member, long epoch, long nanos) {
    count++;
    List<Interval> own = spells.computeIfAbsent(slot, _ -> new ArrayList<>());
    Interval last = own.isEmpty() ? null : own.getLast();
    if (last != null && last.epoch() == epoch && nanos - last.untilNanos() < MAX_STEP_NANOS) {
      own.set(own.size() - 1, last.extendedTo(nanos));
    } else {
      own.add(new Interval(slot, member, epoch, nanos, nanos));
    }
    TreeMap<Long, Interval> byEpoch = intervals.computeIfAbsent(slot, s -> new TreeMap<>());
    Interval interval = byEpoch.get(epoch);
    if (interval == null) {
      byEpoch.put(epoch, new Interval(slot, member, epoch, nanos, nanos));
    } else if (interval.member().equals(member)) {
      byEpoch.put(epoch, interval.extendedTo(nanos));
    } else {
      sharedEpochs.add(interval.describe() + ": " + member + " used the same epoch");
    }
  }

  /** Returns the number of times that a member was recorded as active. */
  public synchronized long count() {
    return count;
  }

  /** Returns the slot's intervals, ordered by epoch. */
  public synchronized List<Interval> intervals(SlotName slot) {
    return List.copyOf(intervals.getOrDefault(slot, new TreeMap<>()).values());
  }

  /** Returns the parts of the slot's intervals in which the member has written without a pause. */
  public synchronized List<Interval> spells(SlotName slot) {
    return List.copyOf(spells.getOrDefault(slot, List.of()));
  }

  /** Returns all slots that have at least one interval. */
  public synchronized Set<SlotName> slots() {
    return Set.copyOf(intervals.keySet());
  }

  /** Describes each case in which two members used the same epoch. */
  public synchronized List<String> sharedEpochs() {
    return List.copyOf(sharedEpochs);
  }

  /** Returns all overlaps. Those of one slot are ordered by the epoch of the newer lease. */
  public synchronized List<Overlap> overlaps() {
    List<Overlap> overlaps = new ArrayList<>();
    for (TreeMap<Long, Interval> byEpoch : intervals.values()) {
      Interval latest = null;
      for (Interval interval : byEpoch.values()) {
        if (latest != null
            && RunsOnce.checkExclusion(
                    interval.slot(), latest.period(), interval.period(), toleranceNanos)
                .isPresent()) {
          overlaps.add(new Overlap(latest, interval));
        }
        if (latest == null || interval.untilNanos() - latest.untilNanos() > 0) {
          latest = interval;
        }
      }
    }
    return overlaps;
  }

  /**
   * Returns the longest time, after the first interval, in which none of the slots had an active
   * member.
   *
   * @param endNanos the time until which a gap after the last interval counts, if it does
   */
  public synchronized long longestGapNanos(List<SlotName> slots, OptionalLong endNanos) {
    List<Interval> all =
        slots.stream()
            .flatMap(slot -> intervals(slot).stream())
            .sorted(Comparator.comparingLong(Interval::fromNanos))
            .toList();
    if (all.isEmpty()) {
      return 0;
    }
    long longest = 0;
    long covered = all.get(0).fromNanos();
    for (Interval interval : all) {
      longest = Math.max(longest, interval.fromNanos() - covered);
      covered = Math.max(covered, interval.untilNanos());
    }
    return Math.max(longest, endNanos.orElse(covered) - covered);
  }
}
