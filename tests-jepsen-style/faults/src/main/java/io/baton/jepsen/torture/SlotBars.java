package io.baton.jepsen.torture;

import io.baton.jepsen.checker.ProcessLifetime;
import io.baton.jepsen.cluster.AgentEvent;
import io.baton.jepsen.cluster.SlotRangeFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/** Computes which slots a member of a sharded group served at which times. Performs no I/O. */
final class SlotBars {
  /**
   * An interval in which the process served the given slots. It uses the same clock as the
   * process's events.
   */
  record Interval(long fromNanos, long untilNanos, List<Integer> slots) {
    String describe() {
      return SlotRangeFormat.text(slots);
    }
  }

  /**
   * Shorter intervals are dropped, because slots that change together are reported in separate
   * events.
   */
  private static final long MIN_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private SlotBars() {}

  /** Returns the intervals in order, omitting those in which the process served no slot. */
  static List<Interval> of(ProcessLifetime lifetime, long endNanos) {
    List<Interval> served = new ArrayList<>();
    NavigableSet<Integer> slots = new TreeSet<>();
    long since = 0;
    for (AgentEvent event : lifetime.events()) {
      List<Integer> before = List.copyOf(slots);
      if (applyEvent(slots, event)) {
        add(served, since, event.nanos(), before);
        since = event.nanos();
      }
    }
    add(served, since, endNanos, List.copyOf(slots));
    return served;
  }

  private static boolean applyEvent(NavigableSet<Integer> slots, AgentEvent event) {
    return switch (event.kind()) {
      case ACTIVE -> slots.add(event.slot());
      case PASSIVATING -> slots.remove(event.slot());
      default -> false;
    };
  }

  private static void add(List<Interval> served, long from, long until, List<Integer> slots) {
    if (!slots.isEmpty() && until - from >= MIN_INTERVAL_NANOS) {
      served.add(new Interval(from, until, slots));
    }
  }
}
