package io.baton.agent.internal.protocol.agenda;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/**
 * Tracks which of many items need attention, so that the owner does not have to visit the others.
 * An item is <em>marked</em> if an input has changed it or its wake-up time has come. The owner
 * handles the marked items, and then calls {@link #reschedule}.
 *
 * <p>An item stays marked until its new wake-up time is stored, so a failure, even a lack of
 * memory, never loses a deadline. Not thread-safe.
 */
public final class Agenda<T> {
  /** The wake-up time of an item that needs no attention until it is marked. */
  public static final long NEVER = Long.MAX_VALUE;

  /** The number orders equal times, so that the order is the same in every run. */
  private record WakeUp<T>(long at, long number, T item) {}

  private final Set<T> marked = new LinkedHashSet<>();
  private final Collection<T> markedView = Collections.unmodifiableCollection(marked);
  private final Map<T, WakeUp<T>> byItem = new HashMap<>();
  private final TreeSet<WakeUp<T>> byTime =
      new TreeSet<>(
          Comparator.<WakeUp<T>>comparingLong(WakeUp::at).thenComparingLong(WakeUp::number));
  private long lastNumber;

  public void mark(T item) {
    marked.add(item);
  }

  /** Marks the items whose wake-up time has come. */
  public void markDue(long now) {
    for (WakeUp<T> next : byTime) {
      if (next.at() > now) {
        return;
      }
      marked.add(next.item());
    }
  }

  /** Returns the marked items, in the order in which they were marked. */
  public Collection<T> marked() {
    return markedView;
  }

  /** Gives each marked item the wake-up time that the function returns, and unmarks it. */
  public void reschedule(ToLongFunction<T> wakeUpTime) {
    for (Iterator<T> items = marked.iterator(); items.hasNext(); items.remove()) {
      T item = items.next();
      schedule(item, wakeUpTime.applyAsLong(item));
    }
  }

  /** Forgets an item. */
  public void remove(T item) {
    schedule(item, NEVER);
    marked.remove(item);
  }

  private void schedule(T item, long at) {
    WakeUp<T> before = byItem.remove(item);
    if (before != null) {
      byTime.remove(before);
    }
    if (at != NEVER) {
      WakeUp<T> next = new WakeUp<>(at, ++lastNumber, item);
      byItem.put(item, next);
      byTime.add(next);
    }
  }

  /** Returns the earliest wake-up time, or {@link #NEVER} if there is none. */
  public long nextWake() {
    return byTime.isEmpty() ? NEVER : byTime.first().at();
  }
}
