package io.baton.jepsen.checker;

import io.baton.testing.checks.RunsOnce;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * Checks the events that watchers receive. Each watcher must receive every event once and in order,
 * and all watchers must receive the same events (guarantee 6). Epochs must increase (guarantee 2),
 * and every acknowledged change must appear (guarantee 4). Thread-safe.
 */
public final class WatchChecker {
  /**
   * An event that a watcher received.
   *
   * @param fingerprint a hash of the complete event
   */
  public record ReceivedEvent(ObservedEvent change, int fingerprint) {
    /** Returns the event's revision. */
    public long revision() {
      return change.revision();
    }

    String group() {
      return change.group();
    }

    /** Returns the epoch of a grant, or 0 for any other event. */
    long epoch() {
      return change.isGrant() ? change.epoch() : 0;
    }
  }

  private final ConcurrentSkipListMap<Long, ReceivedEvent> events = new ConcurrentSkipListMap<>();
  private final ConcurrentHashMap<Long, String> acknowledged = new ConcurrentHashMap<>();
  private final ConcurrentLinkedQueue<String> violations = new ConcurrentLinkedQueue<>();
  private final AtomicLong delivered = new AtomicLong();

  /**
   * Records that a watcher that expected revision {@code next} received an event. If {@code next}
   * is 1, the watcher expects the bootstrap event, whose revision the cluster derives from its
   * clock.
   *
   * @return the revision that the watcher expects next
   */
  public long delivered(String watcher, long next, ReceivedEvent event) {
    delivered.incrementAndGet();
    if (next == 1 ? !event.change().isBootstrap() : event.revision() != next) {
      violations.add(watcher + " expected revision " + next + " but received " + event.revision());
    }
    ReceivedEvent other = events.putIfAbsent(event.revision(), event);
    if (other != null && !other.equals(event)) {
      violations.add(watcher + " received " + event + " but other watchers received " + other);
    }
    return event.revision() + 1;
  }

  /**
   * Records that a client's change to the group was acknowledged with this revision. No other
   * change may have the same revision.
   */
  public void acknowledged(String group, long revision) {
    String other = acknowledged.putIfAbsent(revision, group);
    if (other != null) {
      violations.add(
          "revision "
              + revision
              + " was acknowledged for changes to both "
              + other
              + " and "
              + group);
    }
  }

  /**
   * Returns the number of deliveries. An event that was delivered several times counts each time.
   */
  public long delivered() {
    return delivered.get();
  }

  /** Returns the number of acknowledged changes. */
  public long acknowledged() {
    return acknowledged.size();
  }

  /** Returns the number of grants. */
  public long grants() {
    return events.values().stream().filter(e -> e.epoch() > 0).count();
  }

  /** Returns the received events after the given revision, in order. The list may have gaps. */
  public List<ObservedEvent> eventsAfter(long revision) {
    return events.tailMap(revision, false).values().stream().map(ReceivedEvent::change).toList();
  }

  /** Returns the delivery violations found since the last call. */
  public List<String> drainViolations() {
    List<String> all = new ArrayList<>();
    for (String next = violations.poll(); next != null; next = violations.poll()) {
      all.add(next);
    }
    return all;
  }

  /**
   * Describes each acknowledged change up to revision {@code newest} that is missing from the
   * history.
   */
  public List<String> findLostChanges(long newest) {
    return acknowledged.entrySet().stream()
        .filter(
            change -> change.getKey() <= newest && !isInHistory(change.getKey(), change.getValue()))
        .map(change ->
            "the change to "
                + change.getValue()
                + " was acknowledged at revision "
                + change.getKey()
                + " but is missing from the history")
        .collect(Collectors.toList());
  }

  private boolean isInHistory(long revision, String group) {
    ReceivedEvent event = events.get(revision);
    return event != null && event.group().equals(group);
  }

  /** Describes each grant whose epoch is not greater than all earlier epochs. */
  public List<String> findEpochViolations() {
    List<String> found = new ArrayList<>();
    long highest = 0;
    for (ReceivedEvent event : events.values()) {
      if (event.epoch() > 0) {
        RunsOnce.checkGrant(event.epoch(), highest)
            .ifPresent(text -> found.add(event.group() + ": " + text));
      }
      highest = Math.max(highest, event.epoch());
    }
    return found;
  }
}
