package io.baton.testing.checks;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** What the work of one slot has really done, in Unix milliseconds. Not thread-safe. */
public final class WorkHistory {
  /** The state of the work, from worst to best. */
  public enum State {
    DOWN,
    /** The work starts, stops or works in part, so a record may count the time either way. */
    UNSURE,
    WORKING
  }

  /** A time between two pieces of work, with their epochs. */
  public record Gap(long fromMillis, long untilMillis, long epochBefore, long epochAfter) {
    long millis() {
      return untilMillis - fromMillis;
    }
  }

  private final NavigableMap<Long, State> changes = new TreeMap<>(Map.of(0L, State.DOWN));
  private final List<Gap> gaps = new ArrayList<>();
  private long epoch;
  private long excusedEpoch;

  /** Records the state from a time on, which must not be earlier than that of the last call. */
  public void observe(long millis, State state, long underEpoch) {
    Map.Entry<Long, State> last = changes.lastEntry();
    if (state != State.DOWN) {
      boolean wasDown = last.getValue() == State.DOWN;
      if (epoch != excusedEpoch && (wasDown || underEpoch != epoch)) {
        gaps.add(new Gap(wasDown ? last.getKey() : millis, millis, epoch, underEpoch));
      }
      epoch = underEpoch;
    }
    if (state != last.getValue()) {
      changes.put(millis, state);
    }
  }

  /** Leaves the current or next gap out, because the slot has been removed. */
  public void excuseGap() {
    excusedEpoch = epoch;
  }

  /** Returns the gaps that have ended. One between two epochs can be empty. */
  public List<Gap> gaps() {
    return gaps;
  }

  /** Returns for how long at least one of some slots was in the given state or a worse one. */
  static long millisAtMost(State limit, List<WorkHistory> slots, long from, long until) {
    long sum = 0;
    for (long at = from; at < until; ) {
      long next = until;
      boolean counts = false;
      for (WorkHistory slot : slots) {
        counts |= slot.changes.floorEntry(at).getValue().compareTo(limit) <= 0;
        Long change = slot.changes.higherKey(at);
        next = change == null ? next : Math.min(next, change);
      }
      sum += counts ? next - at : 0;
      at = next;
    }
    return sum;
  }
}
